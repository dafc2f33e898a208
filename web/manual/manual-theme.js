// Chooses the colours as the app does. It is no module, since it has to run before the page is painted.

{
  let chosen = null;
  try {
    chosen = localStorage.getItem("podlab:theme");
  } catch {
    // The browser stores nothing for this site.
  }
  document.documentElement.classList.toggle("dark", chosen ? chosen === "dark" : matchMedia("(prefers-color-scheme: dark)").matches);
}
