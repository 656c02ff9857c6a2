/** The header, and the navigation bar on a phone, cover this much of the top and bottom of the window. */
const barPixels = 72;
const marginPixels = 8;

/** Keeps an open menu on the screen: it opens upwards if it fits better there, and scrolls if it fits on neither side. */
export function placeMenu(menu: HTMLElement, anchor: HTMLElement): void {
  const button = anchor.getBoundingClientRect();
  const bounds = anchor.closest('dialog')?.getBoundingClientRect() ?? new DOMRect(0, barPixels, innerWidth, innerHeight - 2 * barPixels);
  const [above, below] = [button.top - bounds.top, bounds.bottom - button.bottom];
  const opensUp = menu.offsetHeight > below && above > below;
  menu.classList.toggle('opens-up', opensUp);
  menu.style.maxHeight = `${opensUp ? above : below}px`;
  // Offsets, unlike a bounding rectangle, are not affected by the opening animation.
  const left = button.left + menu.offsetLeft;
  const wanted = Math.max(bounds.left + marginPixels, Math.min(left, bounds.right - marginPixels - menu.offsetWidth));
  menu.style.translate = `${wanted - left}px`;
}
