import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { WebSocketServer, type WebSocket } from 'ws';

// A test double of the Mastodon 4 streaming server, since tests have no internet access. It sends only live events, and never replays.

export interface MastodonDouble {
  readonly url: string;
  /** The `Authorization` header of each connection request. */
  readonly authorizations: readonly (string | undefined)[];
  /** A new status of `author`. */
  post(id: string, html: string, author?: string): void;
  edit(id: string, html: string, author?: string): void;
  delete(id: string): void;
  /** Sends a raw frame. */
  send(frame: object): void;
  /** Drops all connections without a close frame. */
  cut(): void;
  listeners(): number;
  close(): Promise<void>;
}

/**
 * `token` requires this access token. `streamsFrom` redirects to another streaming server. `lacksScope` accepts the connection, and then
 * sends a missing-scope error over the socket.
 */
export async function startMastodonDouble({
  token,
  streamsFrom,
  lacksScope = false,
}: { token?: string; streamsFrom?: string; lacksScope?: boolean } = {}): Promise<MastodonDouble> {
  const server = createServer();
  const sockets = new WebSocketServer({ noServer: true });
  const authorizations: (string | undefined)[] = [];
  server.on('upgrade', (request, socket, head) => {
    const { authorization } = request.headers;
    authorizations.push(authorization);
    const respond = (status: string, header: string) =>
      socket.end(`HTTP/1.1 ${status}\r\nConnection: close\r\nContent-Length: 0\r\n${header}\r\n\r\n`);
    if (streamsFrom !== undefined) return respond('301 Moved Permanently', `Location: ${streamsFrom}${request.url}`);
    if (token !== undefined && authorization !== `Bearer ${token}`)
      return respond('401 Unauthorized', `X-Error-Message: ${authorization === undefined ? 'Missing' : 'Invalid'} access token`);
    sockets.handleUpgrade(request, socket, head, (listener) => {
      if (lacksScope) listener.send(JSON.stringify({ error: 'Access token does not have the required scopes', status: 401 }));
    });
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const each = (work: (socket: WebSocket) => void) => sockets.clients.forEach(work);
  const send = (frame: object) => each((socket) => socket.send(JSON.stringify(frame)));
  const status = (id: string, html: string, author: string) =>
    JSON.stringify({
      id,
      created_at: new Date().toISOString(),
      content: html,
      account: { id: '1', acct: author, url: `https://social.example/@${author}` },
    });
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    authorizations,
    post: (id, html, author = 'ana') => send({ stream: ['public'], event: 'update', payload: status(id, html, author) }),
    edit: (id, html, author = 'ana') => send({ stream: ['public'], event: 'status.update', payload: status(id, html, author) }),
    delete: (id) => send({ stream: ['public'], event: 'delete', payload: id }),
    send,
    cut: () => each((socket) => socket.terminate()),
    listeners: () => sockets.clients.size,
    async close() {
      each((socket) => socket.terminate());
      await new Promise((resolve) => server.close(resolve));
    },
  };
}
