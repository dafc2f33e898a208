// Leads from an old address of a page to the new one, with its anchor.

const target = new URL(document.querySelector("link[rel=canonical]").href);
if (location.hash) target.hash = location.hash;
location.replace(target);
