import { createServer, request } from 'node:http';
import { connect, type AddressInfo, type Socket } from 'node:net';

/** A reverse proxy that serves a gateway under a path prefix. It rewrites the `Host` header, as nginx does by default. */
export async function startPathProxy(path: string) {
  let port = 0;
  const server = createServer((incoming, outgoing) => {
    const { method, url = '' } = incoming;
    const headers = { ...incoming.headers, host: `127.0.0.1:${port}` };
    const forwarded = request({ port, host: '127.0.0.1', method, path: url.slice(path.length), headers }, (response) => {
      outgoing.writeHead(response.statusCode!, response.headers);
      response.pipe(outgoing);
    });
    forwarded.on('error', () => outgoing.destroy());
    incoming.pipe(forwarded);
  });
  // Track sockets manually: `closeAllConnections` skips WebSockets, and one with unread data never closes on its own.
  const sockets = new Set<Socket>();
  server.on('connection', (socket) => sockets.add(socket));
  server.on('upgrade', ({ url = '', headers }, client, head) => {
    const lines = Object.entries({ ...headers, host: `127.0.0.1:${port}` }).map(([name, value]) => `${name}: ${String(value)}\r\n`);
    const gateway = connect(port, '127.0.0.1');
    gateway.write(`GET ${url.slice(path.length)} HTTP/1.1\r\n${lines.join('')}\r\n`);
    gateway.write(head);
    gateway.pipe(client).pipe(gateway);
    for (const stream of [gateway, client]) stream.on('error', () => [gateway, client].forEach((each) => each.destroy()));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`,
    /** Sets the upstream gateway. */
    forwardTo: (gatewayUrl: string) => void (port = Number(new URL(gatewayUrl).port)),
    async close() {
      for (const socket of sockets) socket.destroy();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}
