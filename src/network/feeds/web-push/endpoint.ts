import { parseUrl } from '../../../text/parse-url.ts';

const endpointLengthMax = 2_000;

/** Accepts only an HTTPS URL with a domain name, or a URL at one of the push services that the operator has allowed. */
export function parseEndpoint(text: string, ownServices: readonly string[]): URL | undefined {
  const url = parseUrl(text);
  if (!url || url.href.length > endpointLengthMax || url.username !== '' || url.password !== '') return undefined;
  if (ownServices.includes(`${url.protocol}//${url.host}`)) return url;
  return url.protocol === 'https:' && /\.[a-z][\w-]*$/.test(url.hostname) ? url : undefined;
}
