// What lies above the page, such as a dialog. Who goes back means that first, and not the page behind it.

/** Closes each. The last one lies on top. */
const overlays: (() => void)[] = [];

/** Lies there until the function that it returns is called. */
export function registerOverlay(close: () => void): () => void {
  overlays.push(close);
  return () => {
    const at = overlays.indexOf(close);
    if (at >= 0) overlays.splice(at, 1);
  };
}

/** False: there is none. */
export function closeTopOverlay(): boolean {
  const close = overlays.pop();
  close?.();
  return close !== undefined;
}
