import type { IncomingMessage } from 'node:http';
import { parseUrl } from '../../text/parse-url.ts';

// Browsers name the origin of a web page in the header `Origin`. Other programs send none, and are not restricted.
//
// An answer over HTTP may be read by pages of our own origin, which browsers know themselves, and by those that the headers of CORS name. For WebSockets
// browsers know no such rule, so the gateway checks the origin itself.

/** How long a browser may remember the answer to a preflight, in seconds. Chromium takes no more. */
const preflightSeconds = 7_200;

export interface OriginSettings {
  /** Origins whose pages may use this gateway, as `parseOrigin` returns them. */
  readonly origins: readonly string[];
  /** Where people reach this gateway, if a proxy in front of it has another address. */
  readonly publicUrl?: string | undefined;
}

export class Origins {
  readonly #allowed: ReadonlySet<string>;
  readonly #own: string | undefined;

  constructor({ origins, publicUrl }: OriginSettings) {
    this.#allowed = new Set(origins);
    this.#own = publicUrl === undefined ? undefined : new URL(publicUrl).origin;
  }

  /** Headers of every answer, errors too. */
  headersFor({ headers: { origin } }: IncomingMessage): Record<string, string> {
    if (this.#allowed.size === 0) return {};
    // Caches must not give the answer for one origin to another.
    if (origin === undefined || !this.#allows(origin)) return { vary: 'Origin' };
    return { vary: 'Origin', 'access-control-allow-origin': origin, 'access-control-expose-headers': 'Link, Retry-After' };
  }

  /** Further headers for the question that a browser asks before it sends a request with a token or JSON. */
  preflightHeaders({ headers }: IncomingMessage): Record<string, string> {
    const wanted = headers['access-control-request-headers'];
    return {
      'access-control-allow-methods': 'GET, POST, DELETE',
      ...(wanted === undefined ? {} : { 'access-control-allow-headers': wanted }),
      'access-control-max-age': String(preflightSeconds),
    };
  }

  mayOpenWebSocket({ headers: { origin, host } }: IncomingMessage): boolean {
    if (origin === undefined || this.#allows(origin) || origin === this.#own) return true;
    const from = parseUrl(origin);
    return host !== undefined && from !== undefined && withoutDefaultPort(from.host) === withoutDefaultPort(host.toLowerCase());
  }

  #allows(origin: string): boolean {
    return this.#allowed.has('*') || this.#allowed.has(origin);
  }
}

/** A proxy that ends TLS may say it or leave it out. */
function withoutDefaultPort(host: string): string {
  return host.replace(/:(80|443)$/, '');
}
