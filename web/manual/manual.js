// What a page of the manual does besides showing its text: colours, search, anchors that have moved, and use offline.

import isClass from "./class-mode.js";
import { loadSections, setUpSearch } from "./manual-search.js";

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

/** A section may have gone to another page than the rest of its old one. It is found if only one page has such a heading. */
async function followMovedSection() {
  const id = decodeURIComponent(location.hash.slice(1));
  // A heading of one word, such as "Files", is about something else on another page.
  if (!id.includes("-") || document.getElementById(id)) return;
  const found = (await loadSections()).filter((section) => section.id === id);
  if (found.length === 1) location.replace(found[0].file + location.hash);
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
followMovedSection().catch(console.warn);
// A class has no worker, since its pages must have the version of the server.
if (!isClass) navigator.serviceWorker?.register("manual-worker.js", { scope: "docs" }).catch(console.warn);
