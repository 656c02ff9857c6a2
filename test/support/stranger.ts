import { request, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';

export interface Origin {
  /** Another loopback address stands for another machine. */
  readonly localAddress?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

/** Sends a request with a source address or headers that `fetch` does not allow. With a `query`, it posts that to GraphQL. */
export async function requestFrom(origin: Origin, url: string, query?: string): Promise<{ status: number; body: string }> {
  const method = query === undefined ? 'GET' : 'POST';
  const headers = { 'content-type': 'application/json', ...origin.headers };
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    request(url, { ...origin, method, headers, agent: false }, resolve)
      .on('error', reject)
      .end(query && JSON.stringify({ query }));
  });
  return { status: response.statusCode!, body: await text(response) };
}
