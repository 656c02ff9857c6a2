// Tracks open overlays, such as dialogs, so that the Back button closes them before it leaves the page.

/** The close function of each overlay, topmost last. */
const overlays: (() => void)[] = [];

/** Returns a function that unregisters the overlay. */
export function registerOverlay(close: () => void): () => void {
  overlays.push(close);
  return () => {
    const at = overlays.indexOf(close);
    if (at >= 0) overlays.splice(at, 1);
  };
}

/** Returns false if no overlay is open. The overlay stays open if the user wants to keep its unsaved changes. */
export function closeTopOverlay(): boolean {
  const close = overlays.at(-1);
  close?.();
  return close !== undefined;
}

export function closeAllOverlays(): void {
  for (const close of overlays.splice(0).toReversed()) close();
}
