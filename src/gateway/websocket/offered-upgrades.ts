import type { IncomingMessage, Server } from 'node:http';
import type { Duplex } from 'node:stream';

/** Does the request ask for a WebSocket? Some HTTP clients offer h2c with each request, and go on without it. */
export function wantsWebSocket({ headers }: IncomingMessage): boolean {
  return headers.upgrade?.toLowerCase() === 'websocket';
}

/** Newer versions of Node ask which offers to take. There `ignoreOffer` would wait for ever, since Node 26 reads the body of an offer itself. */
export function takeOnlyWebSockets(server: Server): void {
  Object.assign(server, { shouldUpgradeCallback: wantsWebSocket });
}

const aboutUpgrade = /^(connection|upgrade|http2-settings)$/i;

/**
 * Answers a request in HTTP/1.1 although it offered another protocol (RFC 9110, 7.8).
 *
 * A server of Node 20 that takes WebSockets hands every offer to the event `upgrade`, with no way back. So the request is written again without the offer
 * and put before the unread rest of the connection, which the server then gets as a new one. `head`: what came behind the request.
 */
export function ignoreOffer(server: Server, request: IncomingMessage, stream: Duplex, head: Buffer): void {
  const { method, url, rawHeaders, headers, httpVersion } = request;
  const lines = [`${method} ${url} HTTP/${httpVersion}`];
  for (let at = 0; at < rawHeaders.length; at += 2) {
    if (!aboutUpgrade.test(rawHeaders[at]!)) lines.push(`${rawHeaders[at]}: ${rawHeaders[at + 1]}`);
  }
  if (/\bclose\b/i.test(headers.connection ?? '')) lines.push('Connection: close');
  stream.unshift(Buffer.concat([Buffer.from(`${lines.join('\r\n')}\r\n\r\n`, 'latin1'), head]));
  server.emit('connection', stream);
}
