import type { IncomingMessage } from 'node:http';
import { isIP } from 'node:net';
import proxyAddr from '@fastify/proxy-addr';
import type { ClientInfo } from '../context.ts';
import { isPublicAddress } from '../../platform/http/public-address.ts';
import { isLocalClient } from './local-client.ts';
import { parseUrl } from '../../text/parse-url.ts';
import { plainAddress, type TrustedProxies } from '../../config/addresses/trusted-proxies.ts';

export type ClientRequest = Pick<IncomingMessage, 'headers' | 'socket'>;

/** Computes its properties lazily, because most operations use none of them. */
export class HttpClientInfo implements ClientInfo {
  readonly #request: ClientRequest;
  readonly #options: { readonly trustedProxies?: TrustedProxies | undefined; readonly publicUrl?: string | undefined };
  #publicUrl: string | undefined;

  constructor(request: ClientRequest, options: { trustedProxies?: TrustedProxies | undefined; publicUrl?: string | undefined }) {
    this.#request = request;
    this.#options = options;
  }

  get address(): string {
    return clientAddress(this.#request, this.#options.trustedProxies);
  }

  get isLocal(): boolean {
    return isLocalClient(this.#request, this.#options);
  }

  get userAgent(): string | undefined {
    return this.#request.headers['user-agent'];
  }

  /** Cached, because a page builds a URL for every entry. */
  get publicUrl(): string {
    return (this.#publicUrl ??= publicUrlOf(this.#request, this.#options.publicUrl));
  }
}

/**
 * Returns the client's IP address. Each proxy appends its peer's address to X-Forwarded-For, so the header is read from the right, up to
 * the first address that is not a trusted proxy. Anything further left may be spoofed.
 */
export function clientAddress(request: Pick<IncomingMessage, 'headers' | 'socket'>, proxies: TrustedProxies | undefined): string {
  const hops = proxyAddr.all(request as IncomingMessage, (address = '') => proxies?.includes(withoutPort(address)) ?? false);
  return (
    hops
      .filter(Boolean)
      .map((address) => plainAddress(withoutPort(address)))
      .findLast((address) => isIP(address) !== 0) ?? ''
  );
}

/** Whether a proxy's X-Forwarded-For header is ignored. Behind a trusted proxy, only a private address counts as one. */
export function hasUntrustedProxy(request: IncomingMessage, proxies: TrustedProxies | undefined): boolean {
  // A socket that has closed has no address.
  const hops = proxyAddr.all(request).map((address: string | undefined) => plainAddress(withoutPort(address ?? '')));
  const index = hops.findIndex((address) => !proxies?.includes(address));
  if (index === -1 || index === hops.length - 1) return false;
  return index === 0 || (isIP(hops[index]!) !== 0 && !isPublicAddress(hops[index]!));
}

/** Some proxies add the port, and write IPv6 in brackets: `192.0.2.7:4711`, `[2001:db8::7]:4711`. */
function withoutPort(text: string): string {
  return /^\[([^[\]]+)\](?::\d+)?$/.exec(text)?.[1] ?? /^([\d.]+):\d+$/.exec(text)?.[1] ?? text;
}

/** Returns the site's base URL without a trailing slash: the configured URL, or else one derived from the Host header. */
export function publicUrlOf({ headers: { host = '' } }: Pick<IncomingMessage, 'headers'>, configured: string | undefined): string {
  if (configured !== undefined) return configured;
  // The Host header is untrusted input.
  const requested = /^[\w.:[\]-]+$/.test(host) ? parseUrl(`http://${host}`) : undefined;
  return requested?.origin ?? 'http://localhost';
}
