import { parseUrl } from '../../text/parse-url.ts';

/**
 * Normalizes an origin to the form that browsers send. `*` means any origin, and `null` means pages opened from a file.
 * @throws {TypeError}
 */
export function parseOrigin(text: string): string {
  const plain = text.trim().toLowerCase();
  if (plain === '*' || plain === 'null') return plain;
  const url = /^https?:[^*]+$/.test(plain) ? parseUrl(plain) : undefined;
  if (url !== undefined && url.href === `${url.origin}/`) return url.origin;
  // Hybrid apps use custom schemes, such as `capacitor://localhost`.
  if (/^(?!https?:)[a-z][a-z0-9+.-]*:\/\/[^\s/?#@*]+$/.test(plain)) return plain;
  throw new TypeError(`"${text}" is not a valid origin: use a URL without a path, such as https://app.example.org, or * for any origin`);
}

/**
 * Returns the URL without a trailing slash.
 * @throws {TypeError}
 */
export function parsePublicUrl(text: string): string {
  const url = parseUrl(text);
  const isPlain = url !== undefined && /^https?:$/.test(url.protocol) && `${url.username}${url.password}${url.search}${url.hash}` === '';
  if (!isPlain) throw new TypeError(`"${text}" is not a valid site URL: use a URL such as https://example.org, optionally with a path`);
  return url.href.replace(/\/+$/, '');
}
