// What a page of the manual does besides showing its text: colours, search, and use offline.

import isClass from "./class-mode.js";
import { setUpSearch } from "./manual-search.js";

function setUpTheme(button) {
  const { classList } = document.documentElement;
  button.setAttribute("aria-pressed", classList.contains("dark"));
  button.onclick = () => {
    const isDark = classList.toggle("dark");
    button.setAttribute("aria-pressed", isDark);
    try {
      localStorage.setItem("podlab:theme", isDark ? "dark" : "light");
    } catch {
      // The browser stores nothing for this site, so the choice lasts as long as the page.
    }
  };
}

/** Not with `scrollIntoView`, which would make the first tab skip the header. */
function showCurrentPage(sidebar) {
  sidebar.scrollTop = sidebar.querySelector("[aria-current]").offsetTop - sidebar.clientHeight * 0.7;
}

const sidebar = document.querySelector("#Pages");
showCurrentPage(sidebar);
sidebar.ontoggle = () => showCurrentPage(sidebar);
setUpTheme(document.querySelector("#Theme"));
setUpSearch(document.querySelector("#Search"), document.querySelector("#Find"));
// A class has no worker, since its pages must have the version of the server.
if (!isClass) navigator.serviceWorker?.register("manual-worker.js", { scope: "docs" }).catch(console.warn);
