import { deepStrictEqual } from 'node:assert';
import type { SiteRequest } from './requests.ts';
import type { SiteClient } from './site-client.ts';
import type { SiteData } from './site-data.ts';

/** Each server has its own format for these. */
const opaqueFields = new Set(['cursor', 'endCursor', 'position']);

/** UUIDs, the numbers in URLs, and times. */
const generatedValue = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|\d{18}|\d{4}-\d\d-\d\dT[\d:.]+Z/g;

type Sender = Pick<SiteClient, 'send'>;

/**
 * Sends each request to all servers in turn. The responses must be equal, apart from cursors, the origin in URLs, and the ids and times of
 * what was written after `data`.
 * @throws at the first difference.
 */
export async function checkSameData(
  { users, posts, notifications }: SiteData,
  starling: Sender,
  peers: Readonly<Record<string, Sender>>,
  requests: readonly SiteRequest[],
): Promise<void> {
  const known = new Set([
    ...[...users, ...posts].map(({ id }) => id),
    ...[...posts, ...notifications].flatMap(({ number, createdAt }) => [number, new Date(createdAt).toISOString()]),
  ]);
  const normalize = (body: string): unknown =>
    JSON.parse(body, (key, value: unknown) => {
      if (typeof value !== 'string') return value;
      if (opaqueFields.has(key)) return 'opaque';
      return (key === 'url' ? new URL(value).pathname : value).replaceAll(generatedValue, (found) => (known.has(found) ? found : 'new'));
    });

  for (const request of requests) {
    const what = `"${request.operation}" as ${request.user.handle}`;
    const expected = await starling.send(request);
    if (!expected.endsWith(request.ending)) throw new Error(`Starling failed ${what}: ${expected}`);
    for (const [name, peer] of Object.entries(peers)) {
      const actual = await peer.send(request);
      try {
        deepStrictEqual(normalize(actual), normalize(expected));
      } catch (cause) {
        throw new Error(`${name} and Starling return different data for ${what}: ${(cause as Error).message}`, { cause });
      }
    }
  }
}
