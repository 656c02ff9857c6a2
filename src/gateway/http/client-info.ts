import type { IncomingMessage } from 'node:http';
import { BlockList, isIP, isIPv6 } from 'node:net';
import proxyAddr from '@fastify/proxy-addr';
import type { ClientInfo } from '../context.ts';
import { parseUrl } from '../../text/parse-url.ts';

/** What is looked at of a request. */
export type AskingRequest = Pick<IncomingMessage, 'headers' | 'socket'>;

/** Who sent an HTTP request. Most operations ask nothing of it, so each answer is worked out when it is asked for. */
export class HttpClientInfo implements ClientInfo {
  readonly #request: AskingRequest;
  readonly #options: { readonly trustedProxies?: TrustedProxies | undefined; readonly publicUrl?: string | undefined };
  #publicUrl: string | undefined;

  constructor(request: AskingRequest, options: { trustedProxies?: TrustedProxies | undefined; publicUrl?: string | undefined }) {
    this.#request = request;
    this.#options = options;
  }

  get address(): string {
    return clientAddress(this.#request, this.#options.trustedProxies);
  }

  get userAgent(): string | undefined {
    return this.#request.headers['user-agent'];
  }

  /** Remembered, since a page has the address of each entry. */
  get publicUrl(): string {
    return (this.#publicUrl ??= publicUrlOf(this.#request, this.#options.publicUrl));
  }
}

/** Proxies whose X-Forwarded-For is believed. */
export interface TrustedProxies {
  includes(address: string): boolean;
}

/** `list`: addresses and networks, such as `127.0.0.1`, `10.0.0.0/8` and `2001:db8::/32`. @throws {TypeError} naming what is neither. */
export function parseTrustedProxies(list: readonly string[]): TrustedProxies {
  const trusted = new BlockList();
  for (const entry of list) {
    const [address = '', prefix, ...rest] = entry.split('/');
    const family = familyOf(address);
    const longest = family === 'ipv6' ? 128 : 32;
    if (isIP(address) === 0 || rest.length > 0 || (prefix !== undefined && !(/^\d{1,3}$/.test(prefix) && Number(prefix) <= longest))) {
      throw new TypeError(`"${entry}" is neither an IP address nor a network such as 10.0.0.0/8`);
    }
    trusted.addSubnet(address, prefix === undefined ? longest : Number(prefix), family);
  }
  return {
    includes(address) {
      const plain = plainAddress(address);
      return isIP(plain) !== 0 && trusted.check(plain, familyOf(plain));
    },
  };
}

/**
 * The address of a client. Each proxy adds the address that it heard from to the end of X-Forwarded-For. So it is read from the end, as far as the
 * addresses are trusted proxies. What stands before that, a client may have invented.
 */
export function clientAddress(request: Pick<IncomingMessage, 'headers' | 'socket'>, proxies: TrustedProxies | undefined): string {
  const heard = proxyAddr.all(request as IncomingMessage, (address = '') => proxies?.includes(withoutPort(address)) ?? false);
  return (
    heard
      .filter(Boolean)
      .map((address) => plainAddress(withoutPort(address)))
      .findLast((address) => isIP(address) !== 0) ?? ''
  );
}

/** Some proxies add the port, and write IPv6 in brackets: `192.0.2.7:4711`, `[2001:db8::7]:4711`. */
function withoutPort(text: string): string {
  return /^\[([^[\]]+)\](?::\d+)?$/.exec(text)?.[1] ?? /^([\d.]+):\d+$/.exec(text)?.[1] ?? text;
}

/** An IPv4 client of a socket that listens on both is shown as `::ffff:192.0.2.7`. */
function plainAddress(address: string): string {
  return address.replace(/^::ffff:(?=\d+\.\d+\.\d+\.\d+$)/i, '');
}

function familyOf(address: string): 'ipv4' | 'ipv6' {
  return isIPv6(address) ? 'ipv6' : 'ipv4';
}

/** Where people reach this gateway, without a slash at its end: what the settings say, otherwise the address that the request came to. */
export function publicUrlOf({ headers: { host = '' } }: Pick<IncomingMessage, 'headers'>, configured: string | undefined): string {
  if (configured !== undefined) return configured;
  // Anything may stand in a header.
  const asked = /^[\w.:[\]-]+$/.test(host) ? parseUrl(`http://${host}`) : undefined;
  return asked?.origin ?? 'http://localhost';
}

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
