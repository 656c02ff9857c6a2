import { parseUrl } from '../../text/parse-url.ts';

/** An origin as browsers write it. `*` stands for all, `null` for pages that were opened from a file. @throws {TypeError} */
export function parseOrigin(text: string): string {
  const plain = text.trim().toLowerCase();
  if (plain === '*' || plain === 'null') return plain;
  const url = /^https?:[^*]+$/.test(plain) ? parseUrl(plain) : undefined;
  if (url !== undefined && url.href === `${url.origin}/`) return url.origin;
  // Of apps, which show pages of their own: `capacitor://localhost`.
  if (/^(?!https?:)[a-z][a-z0-9+.-]*:\/\/[^\s/?#@*]+$/.test(plain)) return plain;
  throw new TypeError(`"${text}" is not the origin of a web page: https://app.example.org is, without a path, or * for all`);
}

/** The address without a slash at its end. @throws {TypeError} */
export function parsePublicUrl(text: string): string {
  const url = parseUrl(text);
  const isPlain = url !== undefined && /^https?:$/.test(url.protocol) && `${url.username}${url.password}${url.search}${url.hash}` === '';
  if (!isPlain) throw new TypeError(`"${text}" is not the address of a web site: https://example.org is, also with a path`);
  return url.href.replace(/\/+$/, '');
}
