import { Resolver } from 'node:dns/promises';
import { Agent as PlainAgent, request as requestPlain } from 'node:http';
import type { IncomingHttpHeaders, IncomingMessage, OutgoingHttpHeaders } from 'node:http';
import { Agent as SecureAgent, request as requestSecure } from 'node:https';
import { isIP } from 'node:net';
import type { LookupFunction } from 'node:net';
import { isPublicAddress } from './endpoint.ts';

/** Avoids `dns.lookup`, with which a slow name server could block the thread pool that also hashes passwords and writes files. */
export type NameResolver = Record<'resolve4' | 'resolve6', (name: string) => Promise<string[]>>;

export interface PostResponse {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  /** Truncated to `responseLengthMax`. */
  readonly body: string;
}

/** Posts to URLs that `parseEndpoint` has accepted, over persistent connections. Redirects are not followed. */
export interface PostClient {
  /** @throws {NonPublicAddress}, or a network error. */
  post(url: URL, headers: OutgoingHttpHeaders, body: Buffer, signal: AbortSignal): Promise<PostResponse>;
  close(): void;
}

export class NonPublicAddress extends Error {}

/** Enough for an error message. */
const responseLengthMax = 2_000;
const idleConnectionMs = 30_000;

export function createPostClient(
  ownServices: readonly string[],
  resolver: NameResolver = new Resolver({ timeout: 2_000, tries: 2 }),
): PostClient {
  // Dedicated agents never reuse a socket that another client in this process opened to an unchecked IP address.
  const plain = new PlainAgent({ keepAlive: true, timeout: idleConnectionMs });
  const secure = new SecureAgent({ keepAlive: true, timeout: idleConnectionMs });

  return {
    async post(url, headers, body, signal) {
      const options = { method: 'POST', headers, signal, lookup: ownServices.includes(url.origin) ? undefined : publicLookup(resolver) };
      const response = await new Promise<IncomingMessage>((resolve, reject) => {
        const request =
          url.protocol === 'https:' ? requestSecure(url, { ...options, agent: secure }) : requestPlain(url, { ...options, agent: plain });
        request.on('response', resolve).on('error', reject);
        request.on('close', () => reject(new Error('the connection closed without a response')));
        request.end(body);
      });
      return { status: response.statusCode ?? 0, headers: response.headers, body: await readTruncatedBody(response) };
    },
    close() {
      plain.destroy();
      secure.destroy();
    },
  };
}

async function readTruncatedBody(response: IncomingMessage): Promise<string> {
  let text = '';
  try {
    for await (const chunk of response.setEncoding('utf8')) {
      text += chunk as string;
      if (text.length > responseLengthMax) break;
    }
  } catch {
    // The status decides the outcome even if the body breaks off. Retrying after a 201 would deliver twice.
  }
  return text.slice(0, responseLengthMax);
}

/** Gives the socket exactly the IP addresses that were checked, because a second lookup could return different ones (DNS rebinding). */
function publicLookup(resolver: NameResolver): LookupFunction {
  return (name, { all }, done) =>
    void Promise.allSettled([resolver.resolve4(name), resolver.resolve6(name)]).then((results) => {
      const found = results.flatMap((result) => (result.status === 'fulfilled' ? result.value : []));
      const addresses = found.filter(isPublicAddress).map((address) => ({ address, family: isIP(address) }));
      const [first] = addresses;
      if (first) done(null, all ? addresses : first.address, first.family);
      else
        done(
          found.length > 0 ? new NonPublicAddress('the host has no public IP address') : new Error('the host name could not be resolved'),
          [],
        );
    });
}
