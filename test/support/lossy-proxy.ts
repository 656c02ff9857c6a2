import { createServer, request as httpRequest } from 'node:http';
import { connect, type AddressInfo } from 'node:net';
import type { Duplex } from 'node:stream';

/** `drop` and `hang` forward the request and lose its response. A status is the proxy's own response, and nothing is forwarded. */
type Fault = 'drop' | 'hang' | { readonly status: number; readonly retryAfter?: string };

export type LossyProxy = Awaited<ReturnType<typeof startLossyProxy>>;

/** An HTTP and WebSocket proxy that fails on demand. */
export async function startLossyProxy(target: string) {
  const sockets = new Set<Duplex>();

  const server = createServer((request, response) => {
    const { method, headers } = request;
    const fault = method === 'OPTIONS' ? undefined : proxy.faults.shift();
    proxy.requests += 1;
    if (typeof fault === 'object')
      return void response.writeHead(fault.status, { 'retry-after': fault.retryAfter ?? '0' }).end('<h1>Error</h1>');
    const forwarded = httpRequest(`${new URL(proxy.target).origin}${request.url}`, { method, headers, agent: false }, (upstream) => {
      if (fault === 'hang') return void upstream.resume();
      response.writeHead(upstream.statusCode!, upstream.headers);
      // The response is cut after its headers. Browsers themselves repeat a request that gets no bytes at all.
      if (fault === 'drop') response.write('{', () => response.destroy());
      else upstream.pipe(response);
    });
    response.on('close', () => forwarded.destroy());
    request.pipe(forwarded.on('error', () => response.destroy()));
  });

  server.on('upgrade', ({ url, headers }, client) => {
    if (!proxy.acceptsSockets) return void client.destroy();
    const upstream = connect(Number(new URL(proxy.target).port), '127.0.0.1');
    const lines = Object.entries(headers).map(([name, value]) => `${name}: ${String(value)}\r\n`);
    upstream.write(`GET ${url} HTTP/1.1\r\n${lines.join('')}\r\n`);
    for (const [from, to] of [
      [client, upstream],
      [upstream, client],
    ] as const) {
      sockets.add(from);
      from
        .on('error', () => undefined)
        .on('close', () => void (sockets.delete(from) && to.destroy()))
        .pipe(to);
    }
  });
  await new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve));

  const proxy = {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    target,
    /** What happens to the next HTTP requests. */
    faults: [] as Fault[],
    requests: 0,
    acceptsSockets: true,
    openSockets: (): number => sockets.size / 2,
    /** The current sockets stay open, but carry no more data. */
    stallSockets: (): void => sockets.forEach((socket) => socket.unpipe().resume()),
    /** Closes all WebSockets, and refuses new ones until `run` has finished. */
    async withoutSockets(run: () => unknown): Promise<void> {
      proxy.acceptsSockets = false;
      for (const socket of sockets) socket.destroy();
      await run();
      proxy.acceptsSockets = true;
    },
    async close(): Promise<void> {
      for (const socket of sockets) socket.destroy();
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
  return proxy;
}
