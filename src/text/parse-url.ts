/**
 * Returns undefined for an invalid URL. `URL.canParse` is four times as fast as catching the exception, but it is not trusted for Latin-1
 * text: after a few thousand calls, Node 20 rejects every URL whose only non-ASCII characters are in that range, such as ü.
 */
export function parseUrl(text: string, base?: URL): URL | undefined {
  // Safari 16 lacks `canParse`.
  if (typeof URL.canParse === 'function' && !URL.canParse(text, base?.href) && !/[\u0080-\u00ff]/.test(text)) return undefined;
  try {
    return new URL(text, base);
  } catch {
    return undefined;
  }
}
