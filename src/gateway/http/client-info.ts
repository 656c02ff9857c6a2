import type { IncomingMessage } from 'node:http';
import { isIP } from 'node:net';
import proxyAddr from '@fastify/proxy-addr';
import type { ClientInfo } from '../context.ts';
import { parseUrl } from '../../text/parse-url.ts';
import { plainAddress } from '../../config/addresses/trusted-proxies.ts';
import type { TrustedProxies } from '../../config/addresses/trusted-proxies.ts';

/** What is looked at of a request. */
export type ClientRequest = Pick<IncomingMessage, 'headers' | 'socket'>;

/** Who sent an HTTP request. Most operations ask nothing of it, so each answer is worked out when it is asked for. */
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

  get userAgent(): string | undefined {
    return this.#request.headers['user-agent'];
  }

  /** Remembered, since a page has the address of each entry. */
  get publicUrl(): string {
    return (this.#publicUrl ??= publicUrlOf(this.#request, this.#options.publicUrl));
  }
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

/** Where people reach this gateway, without a slash at its end: what the settings say, otherwise the address that the request came to. */
export function publicUrlOf({ headers: { host = '' } }: Pick<IncomingMessage, 'headers'>, configured: string | undefined): string {
  if (configured !== undefined) return configured;
  // Anything may stand in a header.
  const asked = /^[\w.:[\]-]+$/.test(host) ? parseUrl(`http://${host}`) : undefined;
  return asked?.origin ?? 'http://localhost';
}
