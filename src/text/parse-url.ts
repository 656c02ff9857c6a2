/** DNS allows 253 characters, and there may be a port. Converting a host to ASCII takes quadratic time. */
const hostLengthMax = 300;
const authority = /^[\0- ]*(?:(?:https?|wss?|ftp|file):|[/\\]{2})[/\\]*([^/\\?#]*)/i;

/** Returns undefined for an invalid URL, and for one whose host is too long to exist. */
export function parseUrl(text: string, base?: URL): URL | undefined {
  if (text.length > hostLengthMax && hostOf(text).length > hostLengthMax) return undefined;
  // This is four times as fast as catching the exception, but Safari 16 lacks it.
  if (typeof URL.canParse === 'function' && !URL.canParse(text, base?.href)) return undefined;
  try {
    return new URL(text, base);
  } catch {
    return undefined;
  }
}

/** Finds the host as the URL parser does, which ignores tabs and line breaks. */
function hostOf(url: string): string {
  const [, found = ''] = authority.exec(url.replaceAll(/[\t\n\r]/g, '')) ?? [];
  return found.slice(found.lastIndexOf('@') + 1);
}
