import type { ClientOptions, ServerClientOptions } from './types.ts';

const names = ['url', 'token', 'serverKey', 'timeoutMs', 'retries', 'onPartialData'];

/** A misspelled credential would otherwise produce an anonymous client. */
export function checkOptions(options: ClientOptions | ServerClientOptions): void {
  if (typeof options !== 'object') throw new TypeError('createClient takes an object, such as { url: "http://localhost:8080" }.');
  const unknown = Object.keys(options).find((name) => !names.includes(name));
  if (unknown) throw new TypeError(`Unknown option "${unknown}". The options are ${names.join(', ')}.`);
  if ('serverKey' in options && options.token) throw new TypeError('Pass either "token" or "serverKey", not both.');
  const { timeoutMs = 1, retries = 0 } = options;
  if (!(typeof timeoutMs === 'number' && timeoutMs > 0)) throw new TypeError('"timeoutMs" must be a number greater than 0.');
  if (!(retries >= 0)) throw new TypeError('"retries" must be 0 or greater.');
}

/** Accepts the site's URL or that of its GraphQL endpoint. In a browser, it can be relative. */
export function toGraphqlUrl(url: string | URL): string {
  try {
    const { origin, pathname } = new URL(url, (globalThis as { location?: { href: string } }).location?.href);
    if (url && origin.startsWith('http')) return `${origin}${pathname.replace(/(\/graphql)?\/?$/, '')}/graphql`;
  } catch {
    // The error below says what is expected.
  }
  throw new TypeError('"url" must be an HTTP or HTTPS URL, such as "http://localhost:8080".');
}
