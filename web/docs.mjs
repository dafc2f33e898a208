// Turns the pages that docs/README.md lists into the manual of the site. Its frame, styles and scripts are in manual/.

import fs from "node:fs";
import path from "node:path";
import { Marked } from "marked";
import { escaped, frame } from "./manual/frame.mjs";
import { serviceWorker } from "./offline.mjs";

/** As docs/pictures/pictures.txt says. */
const SCREENSHOT_SIZE = ' width="1280" height="720"';
const INDEX = "docs/README.md";
/** A line of the index: `- [Title](path.md): what it holds`. */
const INDEX_ENTRY = /^- \[(?<title>.+?)\]\((?<target>.+?)\): (?<summary>.*)/;
const PROJECT_PAGES = { "README.md": "About podlab", "CHANGELOG.md": "Changelog", "CONTRIBUTING.md": "Contributing", "ARCHITECTURE.md": "Architecture", "SECURITY.md": "Security" };
const STATIC_FILES = [
  ...["dom.js", "manual.css", "manual.js", "manual-search.js", "manual-theme.js"].map((name) => `manual/${name}`),
  ...["class-mode.js", "icon.svg"].map((name) => `static/${name}`),
  ...["inter", "jetbrains-mono"].map((font) => `node_modules/@fontsource-variable/${font}/files/${font}-latin-wght-normal.woff2`),
];
/** What is coloured in a block of code, by language. The name of a group is its class. */
const COLOURED = {
  console: /(?<=^\$ )(?<command>(?:.*\\\n)*.*)/gm,
  sh: /(?<=^|\s)(?<comment># .*)/gm,
  yaml: /(?<=^|\s)(?<comment># .*)|(?<=^[ -]*)(?<key>[\w./][\w./-]*)(?=:(?: |$))/gm,
};

/** The site has one folder, so docs/guides/time.md becomes docs-guides-time.html. The manual's worker serves all that begins with `docs`. */
function siteName(source) {
  if (source === INDEX) return "docs.html";
  return `docs-${source.replace(/^docs\//, "").replaceAll("/", "-").replace(/\.md$/, ".html").toLowerCase()}`;
}

function plainText(html) {
  const signs = { amp: "&", lt: "<", gt: ">", quot: '"', "#39": "'" };
  return html.replace(/<[^>]*>/g, "").replace(/&(amp|lt|gt|quot|#39);/g, (_, name) => signs[name]).replace(/\s+/g, " ").trim();
}

/** The anchor that GitHub gives a heading, which the pages link to. */
function anchor(heading, taken) {
  const base = heading.toLowerCase().replace(/[^\p{L}\p{N} _-]/gu, "").replaceAll(" ", "-");
  let id = base;
  for (let count = 1; taken.includes(id); count++) id = `${base}-${count}`;
  return id;
}

function coloured(code, language) {
  if (!COLOURED[language]) return escaped(code);
  return escaped(code).replace(COLOURED[language], (text, ...rest) => {
    const [kind] = Object.entries(rest.at(-1)).find(([, group]) => group !== undefined);
    return `<span class="${kind}">${text}</span>`;
  });
}

/** @returns {{source: string, name: string, title: string, part?: string, group?: string}[]} in reading order */
function listPages(index) {
  const pages = [{ source: INDEX, title: "Overview" }];
  let part, group;
  for (const line of index.split("\n")) {
    if (line.startsWith("## ")) [part, group] = [line.slice(3), undefined];
    if (line.startsWith("### ")) group = line.slice(4);
    const entry = line.match(INDEX_ENTRY)?.groups;
    if (entry) pages.push({ source: path.posix.join("docs", entry.target), title: entry.title.replaceAll("`", ""), part, group });
  }
  for (const [source, title] of Object.entries(PROJECT_PAGES)) {
    if (!pages.some((page) => page.source === source)) pages.push({ source, title, part: "Project" });
  }
  return pages.map((page) => ({ ...page, name: siteName(page.source) }));
}

/** On the site an entry of the index is a card, whose summary is a line of its own. */
function asCards(index) {
  const card = (_, title, target, summary) => `- [${title}](${target}) ${summary[0].toUpperCase()}${summary.slice(1)}`;
  return index.replace(new RegExp(INDEX_ENTRY, "gm"), card);
}

/** @returns {{html: string, headings: {depth: number, id: string, text: string}[], pictures: string[]}} */
function render(markdown, source, pages, read) {
  const resolve = (target) => path.posix.join(path.posix.dirname(source), target);
  const headings = [];
  const pictures = [];
  const renderer = {
    heading({ tokens, depth }) {
      const label = this.parser.parseInline(tokens);
      const text = plainText(label);
      const id = anchor(text, headings.map(({ id }) => id));
      headings.push({ depth, id, text });
      return `<h${depth} id="${id}">${depth === 1 || label.includes("<a ") ? label : `<a href="#${id}">${label}</a>`}</h${depth}>\n`;
    },
    link({ href, tokens }) {
      const label = this.parser.parseInline(tokens);
      const [target, fragment] = href.split("#");
      if (target === "" || URL.canParse(target)) return `<a href="${escaped(href)}">${label}</a>`;
      const page = pages.find((page) => page.source === resolve(target));
      // Source files are not part of the site.
      return page ? `<a href="${page.name}${fragment ? `#${escaped(fragment)}` : ""}">${label}</a>` : label;
    },
    image({ href, text }) {
      const picture = resolve(href);
      pictures.push(picture);
      // With its size known, a picture that arrives late does not push an anchor out of view.
      const size = picture.endsWith(".png") ? SCREENSHOT_SIZE : (read(picture).match(/^<svg [^>]*?( width="\d+" height="\d+")/)?.[1] ?? "");
      return `<a class="picture" href="${siteName(picture)}"><img src="${siteName(picture)}" alt="${escaped(text)}"${size} /></a>`;
    },
    // What scrolls sideways takes the focus, so that the keyboard can scroll it.
    code: ({ text, lang }) => `<pre tabindex="0"><code>${coloured(text, lang)}</code></pre>\n`,
  };

  const html = new Marked({ renderer })
    .parse(markdown)
    .replaceAll("<table>", '<div class="table" tabindex="0"><table>')
    .replaceAll("</table>", "</table></div>")
    .replaceAll("<th></th>", "<td></td>");
  return { html, headings, pictures };
}

/** What the search looks through: each heading with the text below it. */
function sections(page, { html, headings }) {
  const texts = html.replace(/<\/t[dh]>(?!\n<\/tr>\n<\/tbody>)/g, " ·").split(/<h\d id=.*?<\/h\d>/).slice(1).map(plainText);
  return headings.map(({ depth, id, text }, index) => {
    return { file: page.name, page: page.title, id, heading: depth === 1 ? "" : text, text: texts[index] };
  });
}

/**
 * @param {string} root the folder of the repository
 * @returns {Map<string, Buffer | string>} all that the manual needs, by file name
 */
export function documentation(root) {
  const read = (source) => fs.readFileSync(path.join(root, source), "utf8").replaceAll("\r\n", "\n");
  const files = new Map(STATIC_FILES.map((file) => [path.basename(file), fs.readFileSync(new URL(file, import.meta.url))]));
  const pages = listPages(read(INDEX));
  const searchable = [];

  for (const page of pages) {
    const isIndex = page.source === INDEX;
    const content = render(isIndex ? asCards(read(INDEX)) : read(page.source), page.source, pages, read);
    files.set(page.name, frame(page, pages, content));
    for (const picture of content.pictures) files.set(siteName(picture), fs.readFileSync(path.join(root, picture)));
    if (!isIndex) searchable.push(...sections(page, content));
  }
  files.set("manual-sections.json", JSON.stringify(searchable));

  return files.set("manual-worker.js", serviceWorker(files));
}
