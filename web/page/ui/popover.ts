// Puts a popover beside the button that has opened it. CSS can do that only in younger browsers than the page needs.

const MARGIN = 8;

/** For the `toggle` event. The popover stands below its button, or above it where there is no room. */
export function placeBelow(event: Event) {
  const popover = event.currentTarget as HTMLElement;
  const isOpen = popover.matches(":popover-open");
  popover.classList.toggle("placed", isOpen);
  const anchor = document.querySelector(`[popovertarget="${popover.id}"]`)?.getBoundingClientRect();
  if (!isOpen || !anchor) return;

  const { offsetWidth: width, offsetHeight: height } = popover;
  const left = Math.min(anchor.left + anchor.width / 2 - width / 2, document.documentElement.clientWidth - width - MARGIN);
  const isAbove = anchor.bottom + MARGIN + height > innerHeight && anchor.top > height + MARGIN;
  popover.style.left = `${Math.max(MARGIN, left)}px`;
  popover.style.top = `${isAbove ? anchor.top - height - MARGIN : anchor.bottom + MARGIN}px`;
}
