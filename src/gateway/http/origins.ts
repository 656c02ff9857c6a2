import type { IncomingMessage } from 'node:http';
import { parseUrl } from '../../text/parse-url.ts';

// Cross-origin policy. Only browsers send an `Origin` header, so other clients are unrestricted.
//
// For HTTP, browsers enforce the same-origin policy and our CORS headers. Neither applies to WebSockets, so the gateway checks their origin
// itself.

/** How long browsers may cache a preflight response. This is Chromium's maximum. */
const preflightSeconds = 7_200;

export interface OriginSettings {
  /** Allowed origins, normalized by `parseOrigin`. */
  readonly origins: readonly string[];
  /** The site's public URL, if the gateway is behind a proxy. */
  readonly publicUrl?: string | undefined;
}

export class Origins {
  readonly #allowed: ReadonlySet<string>;
  readonly #own: string | undefined;

  constructor({ origins, publicUrl }: OriginSettings) {
    this.#allowed = new Set(origins);
    this.#own = publicUrl === undefined ? undefined : new URL(publicUrl).origin;
  }

  /** CORS headers for every response, including errors. */
  headersFor({ headers: { origin } }: IncomingMessage): Record<string, string> {
    if (this.#allowed.size === 0) return {};
    // `Vary` stops caches from serving one origin's response to another.
    if (origin === undefined || !this.#allows(origin)) return { vary: 'Origin' };
    return { vary: 'Origin', 'access-control-allow-origin': origin, 'access-control-expose-headers': 'Link, Retry-After' };
  }

  /** Additional headers for a CORS preflight response. */
  preflightHeaders({ headers }: IncomingMessage): Record<string, string> {
    const requested = headers['access-control-request-headers'];
    return {
      'access-control-allow-methods': 'GET, POST, DELETE',
      ...(requested === undefined ? {} : { 'access-control-allow-headers': requested }),
      'access-control-max-age': String(preflightSeconds),
    };
  }

  canOpenWebSocket({ headers: { origin, host } }: IncomingMessage): boolean {
    if (origin === undefined || this.#allows(origin) || origin === this.#own) return true;
    const from = parseUrl(origin);
    return host !== undefined && from !== undefined && withoutDefaultPort(from.host) === withoutDefaultPort(host.toLowerCase());
  }

  #allows(origin: string): boolean {
    return this.#allowed.has('*') || this.#allowed.has(origin);
  }
}

/** A TLS-terminating proxy may include or omit the default port. */
function withoutDefaultPort(host: string): string {
  return host.replace(/:(80|443)$/, '');
}
