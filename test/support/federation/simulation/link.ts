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
    /** Decides whether a delivery loses its connection before the site has got it, or before its sender has got the response. */
    drop: undefined as ((type: string) => 'request' | 'response' | undefined) | undefined,
    /** The signed requests that were sent to the site, whether or not they arrived. */
    requests: [] as { readonly from: string; readonly body: string }[],
    /** Without it, other sites must rely on retractions alone, as servers without FEP-8fcf do. */
    allowsFollowerSync: true,
    /** The types of the activities that are acknowledged, but never arrive. */
    swallowed: [] as readonly string[],
    stop: (): void => server.close().closeAllConnections(),
  };

  async function pass(request: IncomingMessage, response: ServerResponse): Promise<unknown> {
    const { method, url = '', headers } = request;
    const body = await buffer(request);
    const [, from] = /keyid="http:\/\/([^/]+)/i.exec(String(headers['signature-input'] ?? headers['signature'])) ?? [];
    if (from) link.requests.push({ from, body: body.toString() });
    const type: string | undefined = method === 'POST' ? JSON.parse(body.toString()).type : undefined;
    const dropped = type && link.drop?.(type);
    if (link.isCut || link.target === undefined || dropped === 'request') return response.destroy();
    if (!link.allowsFollowerSync && url.includes('followers_synchronization')) return response.writeHead(404).end();
    if (type && link.swallowed.includes(type)) return response.writeHead(202).end();
    const [answer] = (await once(forward(link.target + url, { method, headers, agent: false }).end(body), 'response')) as [IncomingMessage];
    const answerBody = await buffer(answer);
    return dropped ? response.destroy() : response.writeHead(answer.statusCode!, answer.headers).end(answerBody);
  }

  return link;
}
