import type { IncomingMessage, Server } from 'node:http';
import type { Duplex } from 'node:stream';

/** Not every upgrade is a WebSocket. Some HTTP clients offer h2c on every request, and continue without it. */
export function wantsWebSocket({ headers }: IncomingMessage): boolean {
  return headers.upgrade?.toLowerCase() === 'websocket';
}

/**
 * Newer Node versions let the server choose which upgrades to accept. This is required there: Node 26 reads the request body itself, so
 * `ignoreUpgrade` would hang.
 */
export function upgradeOnlyWebSockets(server: Server): void {
  Object.assign(server, { shouldUpgradeCallback: wantsWebSocket });
}

const upgradeHeaderPattern = /^(connection|upgrade|http2-settings)$/i;

/**
 * Serves a request over HTTP/1.1 even though it offered another protocol (RFC 9110, 7.8).
 *
 * Once there is an `upgrade` listener, Node 20 irreversibly hands it every upgrade request. This function pushes the request back onto the
 * socket without its upgrade headers, and gives the socket to the server as a new connection. `head` holds the bytes already read after the
 * headers.
 */
export function ignoreUpgrade(server: Server, request: IncomingMessage, stream: Duplex, head: Buffer): void {
  const { method, url, rawHeaders, headers, httpVersion } = request;
  const lines = [`${method} ${url} HTTP/${httpVersion}`];
  for (let at = 0; at < rawHeaders.length; at += 2) {
    if (!upgradeHeaderPattern.test(rawHeaders[at]!)) lines.push(`${rawHeaders[at]}: ${rawHeaders[at + 1]}`);
  }
  if (/\bclose\b/i.test(headers.connection ?? '')) lines.push('Connection: close');
  stream.unshift(Buffer.concat([Buffer.from(`${lines.join('\r\n')}\r\n\r\n`, 'latin1'), head]));
  server.emit('connection', stream);
}
