import { createServer, type ServerResponse } from 'node:http';
import { toListenError } from '../gateway/http/listening.ts';
import type { Readiness } from '../gateway/http/server.ts';
import type { Metrics } from '../platform/metrics.ts';
import type { ShutdownStack } from './shutdown-stack.ts';

/** Serves `/metrics`, `/healthz` and `/readyz` on a separate port, for nodes without a gateway or to keep them off the public port. */
export async function startMetricsServer(
  address: { readonly host: string; readonly port: number },
  { metrics, ready }: { readonly metrics: Metrics; readonly ready: () => Promise<Readiness> },
  stack: ShutdownStack,
): Promise<void> {
  const routes: Readonly<Record<string, (response: ServerResponse) => Promise<void>>> = {
    '/metrics': async (response) => void response.setHeader('content-type', metrics.contentType).end(await metrics.text()),
    '/healthz': async (response) => send(response, 200, { status: 'ok' }),
    async '/readyz'(response) {
      const { ready: isReady, details } = await ready();
      send(response, isReady ? 200 : 503, { status: isReady ? 'ready' : 'not ready', ...details });
    },
  };
  const server = createServer((request, response) => {
    const route = request.method === 'GET' ? routes[request.url ?? ''] : undefined;
    if (route === undefined) return send(response, 404, { status: 'not found' });
    route(response).catch((error: unknown) => send(response, 500, { status: String(error) }));
  });
  await new Promise<void>((resolve, reject) => {
    server.once('error', (cause) => reject(toListenError(address.host, address.port, cause)));
    server.listen(address.port, address.host, resolve);
  });
  stack.push('metrics server', async () => {
    server.closeAllConnections();
    await new Promise((resolve) => server.close(resolve));
  });
}

function send(response: ServerResponse, status: number, body: object): void {
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
}
