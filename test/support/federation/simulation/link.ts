import { once } from 'node:events';
import { createServer, request as forward, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';

export type Link = Awaited<ReturnType<typeof startLink>>;

/** The network in front of one site. It keeps the site's public URL the same across restarts. */
export async function startLink() {
  const server = createServer((request, response) => void pass(request, response).catch(() => response.destroy()));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const link = {
    origin: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    /** Undefined while the site is stopped. */
    target: undefined as string | undefined,
    isCut: false,
    /** Without it, other sites must rely on retractions alone, as servers without FEP-8fcf do. */
    allowsFollowerSync: true,
    /** The types of the activities that are acknowledged, but never arrive. */
    swallowed: [] as readonly string[],
    stop: (): void => server.close().closeAllConnections(),
  };

  async function pass(request: IncomingMessage, response: ServerResponse): Promise<unknown> {
    const { method, url = '', headers } = request;
    const body = await buffer(request);
    if (link.isCut || link.target === undefined) return response.destroy();
    if (!link.allowsFollowerSync && url.includes('followers_synchronization')) return response.writeHead(404).end();
    if (method === 'POST' && link.swallowed.includes(JSON.parse(body.toString()).type)) return response.writeHead(202).end();
    const [answer] = (await once(forward(link.target + url, { method, headers, agent: false }).end(body), 'response')) as [IncomingMessage];
    return response.writeHead(answer.statusCode!, answer.headers).end(await buffer(answer));
  }

  return link;
}
