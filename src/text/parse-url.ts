/**
 * The address, or undefined for what is none. `URL.canParse` says it four times as fast as an exception. But after some thousand calls, Node 20 says no to
 * every text whose only letters beyond ASCII are such as ü.
 */
export function parseUrl(text: string): URL | undefined {
  // Safari 16 lacks `canParse`.
  if (typeof URL.canParse === 'function' && !URL.canParse(text) && !/[\u0080-\u00ff]/.test(text)) return undefined;
  try {
    return new URL(text);
  } catch {
    return undefined;
  }
}
