// Runs before the other scripts, in any browser, and says why podlab does not start. Hence the old syntax and texts of its own.

(function () {
  var TEXTS = {
    tooOld: [
      "This browser cannot run podlab. It needs Safari 17, Firefox 125 or Chrome 114, or newer, with WebAssembly switched on.",
      "這個瀏覽器無法執行 podlab。需要 Safari 17、Firefox 125 或 Chrome 114 以上的版本，並啟用 WebAssembly。",
      "这个浏览器无法运行 podlab。需要 Safari 17、Firefox 125 或 Chrome 114 以上的版本，并启用 WebAssembly。",
    ],
    failed: [
      "podlab could not start. Check the connection and reload the page.",
      "podlab 無法啟動。請檢查連線後重新整理頁面。",
      "podlab 无法启动。请检查连接后刷新页面。",
    ],
  };
  // The youngest things that the page uses.
  var isSupported = "WebAssembly" in window && "toWellFormed" in String.prototype && "popover" in HTMLElement.prototype;

  function show(detail) {
    var language = /^zh-(Hant|TW|HK|MO)/i.test(navigator.language) ? 1 : /^zh/i.test(navigator.language) ? 2 : 0;
    var message = document.createElement("p");
    message.id = "failure";
    message.setAttribute("role", "alert");
    message.textContent = isSupported ? TEXTS.failed[language] + "\n" + detail : TEXTS.tooOld[language];
    var page = document.querySelector("#page");
    if (page) document.body.replaceChild(message, page);
  }

  function onError(event) {
    // A script that was not loaded has no message. Icons and styles do not matter.
    if (event.message || event.target.tagName === "SCRIPT") show(event.message || "");
  }

  if (!isSupported) return show();
  addEventListener("error", onError, true);
  // From then on the page tells of failures.
  addEventListener("podlab-started", function () {
    removeEventListener("error", onError, true);
  });
})();
