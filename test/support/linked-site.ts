import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { sample } from './images.ts';

export interface LinkedSite {
  /** Pass this as `previewOrigins`. */
  readonly origin: string;
  readonly port: number;
  /** The requested paths, in order. */
  readonly requests: string[];
  /** Replaces the default response for a path, and returns its URL. */
  serve(path: string, listener: RequestListener): string;
  close(): Promise<void>;
}

export const html =
  (body: string | Buffer): RequestListener =>
  (_, response) =>
    response.writeHead(200, { 'content-type': 'text/html' }).end(body);

export const redirect =
  (location: string): RequestListener =>
  (_, response) =>
    response.writeHead(302, { location }).end();

/** A website on the loopback interface. By default, `/NAME` is a page with the title NAME and the image `/NAME.jpg`. */
export async function startLinkedSite(): Promise<LinkedSite> {
  const requests: string[] = [];
  const listeners = new Map<string, RequestListener>();
  const server = createServer((request, response) => {
    const path = request.url!;
    requests.push(path);
    const page = `<title>${path.slice(1)}</title><meta name="description" content="A summary"><meta property="og:image" content="${path}.jpg">`;
    if (path.endsWith('.jpg') && !listeners.has(path)) response.end(sample('location.jpg'));
    else (listeners.get(path) ?? html(page))(request, response);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const origin = `http://127.0.0.1:${port}`;
  return {
    origin,
    port,
    requests,
    serve(path, listener) {
      listeners.set(path, listener);
      return origin + path;
    },
    async close() {
      server.close().closeAllConnections();
      await once(server, 'close');
    },
  };
}
