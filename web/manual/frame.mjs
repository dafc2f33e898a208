// The HTML around a page of the manual.

export const escaped = (text) => text.replace(/[&<>"]/g, (sign) => ({ "&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;" })[sign]);

const POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; font-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'";
const ICONS = {
  menu: "M3 5h14M3 10h14M3 15h14",
  search: "M14 9A5 5 0 1 1 4 9a5 5 0 0 1 10 0zm-1.4 3.6L17 17",
  theme: "M17 11.5A7 7 0 1 1 8.5 3a5.6 5.6 0 0 0 8.5 8.5z",
};

const icon = (name) => `<svg viewBox="0 0 20 20" aria-hidden="true"><path d="${ICONS[name]}" /></svg>`;
const distinct = (pages, key) => [...new Set(pages.map((page) => page[key]))];

const htmlDocument = (title, head, body) => `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8" />
    <meta http-equiv="Content-Security-Policy" content="${POLICY}" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <title>${escaped(title)} · podlab manual</title>
    <link rel="icon" href="icon.svg" />
    ${head}
  </head>
  <body>${body}</body>
</html>
`;

/** The parts are folded, except for the one that is being read. */
function sidebar(current, pages) {
  const link = (page) => `<a href="${page.name}"${page === current ? ' aria-current="page"' : ""}>${escaped(page.title)}</a>`;
  const [overview, ...others] = pages;
  const parts = distinct(others, "part").map((part) => {
    const inPart = others.filter((page) => page.part === part);
    const groups = distinct(inPart, "group").map((group) => {
      const items = inPart.filter((page) => page.group === group).map((page) => `<li>${link(page)}</li>`);
      return `${group ? `<p>${escaped(group)}</p>` : ""}<ul>${items.join("")}</ul>`;
    });
    const isOpen = part === (current.part ?? others[0].part);
    return `<details${isOpen ? " open" : ""}><summary>${escaped(part)}</summary>${groups.join("")}</details>`;
  });
  return link(overview) + parts.join("\n");
}

function outline(headings) {
  const items = headings.filter(({ depth }) => depth === 2).map(({ id, text }) => `<li><a href="#${id}">${escaped(text)}</a></li>`);
  return items.length < 2 ? "" : `<nav class="outline" aria-label="On this page"><p>On this page</p><ul>${items.join("")}</ul></nav>`;
}

const neighbour = (page, rel, label) => (page ? `<a rel="${rel}" href="${page.name}"><small>${label}</small> ${escaped(page.title)}</a>` : "");

/** The ids of the frame have a capital letter, which the anchor of a heading never has. */
export function frame(page, pages, { html, headings }) {
  const place = pages.indexOf(page);
  const head = `<link rel="stylesheet" href="manual.css" />
    <script src="manual-theme.js"></script>
    <script type="module" src="manual.js"></script>`;
  const body = `
    <header>
      <a class="skip button" href="#Content">Skip to the content</a>
      <button id="Menu" popovertarget="Pages" aria-label="Menu">${icon("menu")}</button>
      <a class="logo" href="docs.html"><img src="icon.svg" alt="" width="26" height="26" /> podlab <span>manual</span></a>
      <button id="Find" aria-label="Search ctrl-k" aria-haspopup="dialog">
        ${icon("search")}<span>Search</span> <kbd>ctrl-k</kbd>
      </button>
      <button id="Theme" aria-label="Dark colours">${icon("theme")}</button>
      <a class="button open" href="./" aria-label="Open podlab">Open<span> podlab</span></a>
    </header>
    <div class="columns">
      <nav id="Pages" aria-label="Manual" popover>${sidebar(page, pages)}</nav>
      <main id="Content"${place === 0 ? ' class="overview"' : ""}>
        ${page.part ? `<p class="part">${escaped([page.part, page.group].filter(Boolean).join(" · "))}</p>` : ""}
        <article>${html}</article>
        <nav class="neighbours" aria-label="Previous and next page">
          ${neighbour(pages[place - 1], "prev", "Previous")} ${neighbour(pages[place + 1], "next", "Next")}
        </nav>
      </main>
      ${outline(headings)}
    </div>
    <dialog id="Search" aria-label="Search">
      <div class="field">
        ${icon("search")}
        <input aria-label="Search the manual" placeholder="Search the manual" enterkeyhint="go" autocapitalize="off" spellcheck="false" />
        <button>Close</button>
      </div>
      <p role="status"></p>
      <ol></ol>
    </dialog>`;
  return htmlDocument(page.title, head, body);
}
