// What is in sight on the page of a lesson.

export const LAPTOP = { viewport: { width: 1280, height: 720 }, colorScheme: "light", serviceWorkers: "block" };

/** It runs in the page, once the panes have been shared and the picture has followed. */
export async function measureSight() {
  for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
  const isWithin = (inner, outer) => {
    const [it, pane] = [inner.getBoundingClientRect(), outer.getBoundingClientRect()];
    return it.top >= pane.top - 1 && it.bottom <= pane.bottom + 1;
  };
  const [story, picture] = [document.querySelector("#story"), document.querySelector(".picture")];
  const questions = [...story.querySelectorAll(".question:has(button.choice)")];
  return {
    isStoryWhole: story.scrollHeight <= story.clientHeight,
    brokenWords: [...story.querySelectorAll(".word, .command:not(.long) .run")].filter((it) => it.checkVisibility() && it.offsetHeight > 30).map((it) => it.textContent),
    isQuestionWhole: questions.length <= 1 && questions.every((question) => isWithin(question, story)),
    isPictureWhole: !picture || (!picture.matches(".scrolls") && isWithin(picture.querySelector(".layers"), picture)),
    cards: [...document.querySelectorAll(".card[data-key]")].map((card) => card.dataset.key),
  };
}

/** It runs in the page. Whether the line with this number and all after it are in sight, and the shell's share of the window. */
export async function measureOutput(line) {
  for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
  const [shell, screen] = [".shell", ".shell .screen"].map((it) => document.querySelector(it).getBoundingClientRect());
  const first = document.querySelector(".shell [role=log]").children[line];
  return { isWhole: !first || first.getBoundingClientRect().top >= screen.top - 1, share: shell.height / innerHeight };
}
