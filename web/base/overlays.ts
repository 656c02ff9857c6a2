// What lies above the page, such as a dialog. Who goes back means that first, and not the page behind it.

/** Closes each. The last one lies on top. */
const covers: (() => void)[] = [];

/** Lies there until the function that it returns is called. */
export function cover(close: () => void): () => void {
  covers.push(close);
  return () => {
    const at = covers.indexOf(close);
    if (at >= 0) covers.splice(at, 1);
  };
}

/** False: there is none. */
export function closeTop(): boolean {
  const close = covers.pop();
  close?.();
  return close !== undefined;
}
