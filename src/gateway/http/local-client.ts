import type { IncomingMessage } from 'node:http';
import type { TrustedProxies } from '../../config/addresses/trusted-proxies.ts';
import { isPublicAddress } from '../../platform/http/public-address.ts';

type Request = Pick<IncomingMessage, 'headers' | 'socket'> & { readonly httpVersion?: string };

interface Settings {
  readonly trustedProxies?: TrustedProxies | undefined;
  readonly publicUrl?: string | undefined;
}

const loopbackAddress = /^(?:(?:::ffff:)?127\.0\.0\.1|::1)$/;
const loopbackHost = /^(?:(?:[\w-]+\.)*localhost|127(?:\.\d+){3}|0\.0\.0\.0|\[::1?\])(?::\d+)?$/i;
const proxyHeaders = ['forwarded', 'via', 'x-forwarded-for', 'x-forwarded-host', 'x-forwarded-proto', 'x-real-ip'];

/**
 * Whether the client runs on the gateway's own machine. A reverse proxy or a tunnel also connects from there, so any sign of one counts
 * against it, as do a public URL, a trusted proxy, and another host name or origin.
 */
export function isLocalClient(request: Request, { publicUrl, trustedProxies }: Settings): boolean {
  const { headers, socket } = request;
  const { remoteAddress = '' } = socket;
  if (publicUrl !== undefined || !loopbackAddress.test(remoteAddress) || trustedProxies?.includes(remoteAddress)) return false;
  const pageHost = /^https?:\/\/(.*)/.exec(headers.origin ?? '')?.[1] ?? 'localhost';
  return [headers.host ?? '', pageHost].every((host) => loopbackHost.test(host)) && !showsProxy(request);
}

/** Whether the client connects directly from this machine or a private network, as a monitoring system does. */
export function isPrivateClient(request: Request, { publicUrl }: Settings): boolean {
  const { host = '' } = request.headers;
  const usesPublicName = publicUrl !== undefined && new URL(publicUrl).host === host.toLowerCase() && !loopbackHost.test(host);
  const address = (request.socket.remoteAddress ?? '').replace(/^::ffff:/, '');
  return !isPublicAddress(address) && !usesPublicName && !showsProxy(request);
}

/** A forwarding header, or what nginx sends if it is not told to forward anything: HTTP/1.0, or `Connection: upgrade` without an upgrade. */
function showsProxy({ headers, httpVersion }: Request): boolean {
  if (httpVersion === '1.0' || (headers.connection?.toLowerCase() === 'upgrade' && headers.upgrade === undefined)) return true;
  return proxyHeaders.some((name) => name in headers);
}
