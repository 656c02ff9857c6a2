import { expect } from 'vitest';
import type { CommandRecord } from '../../../src/operations/verify/records.ts';
import type { AnyData } from '../graphql-client.ts';
import { createRetryingClient, type Acknowledged, type CommandField, type RetryingClient } from '../retrying-client.ts';
import { eventually } from '../wait-for.ts';

export interface Writer {
  /** Resolves once a write that began after this call has been acknowledged. */
  nextWrite(): Promise<unknown>;
  /** Waits for one more write, stops, and checks that the user has exactly the acknowledged posts. Returns all responses. */
  finish(): Promise<readonly CommandRecord[]>;
  /** Stops without checking anything. */
  abandon(): void;
}

interface Post {
  readonly id: string;
  readonly text: string;
}

/** Without a pause, the log would grow so quickly that each erasure in a file took longer than the last. */
const writeIntervalMs = 200;

/** Registers a user who keeps posting through all failures, and deletes every third post. */
export async function startWriter(handle: string, url: () => string): Promise<Writer> {
  const client = createRetryingClient({ handle, url });
  const kept: Post[] = [];
  let [written, isStopping] = [0, false];

  async function send(field: CommandField, input: object): Promise<Acknowledged> {
    const outcome = await client.command(field, input);
    if (typeof outcome === 'string') throw new Error(`${handle}: ${field} was rejected with ${outcome}`);
    return outcome;
  }

  async function write(): Promise<boolean> {
    const [isLast, text] = [isStopping, `${handle} says ${++written}`];
    const id = (await send('createPost', { text })).postId!;
    if (written % 3 === 0) await send('deletePost', { id });
    else kept.unshift({ id, text });
    return isLast;
  }

  await send('register', { handle, password: 'correct horse battery' });
  const ended = eventually(() => write().catch((error: unknown) => error), `${handle} has stopped`, Infinity, writeIntervalMs);
  return {
    nextWrite() {
      const before = written;
      return eventually(() => written > before + 1, `${handle} can write`, 60_000);
    },
    abandon: () => void (isStopping = true),
    async finish() {
      isStopping = true;
      expect(await ended).toBe(true);
      expect(await readPosts(client)).toEqual(kept);
      return client.answered.map((response) => ({ ...response, handle }));
    },
  };
}

async function readPosts(client: RetryingClient): Promise<Post[]> {
  const query = `query ($handle: String!, $after: String, $atLeast: Position) {
    user(handle: $handle, atLeast: $atLeast) { posts(first: 50, after: $after) { edges { node { id text } } pageInfo { hasNextPage endCursor } } }
  }`;
  const variables = { handle: client.handle, atLeast: client.acknowledged.at(-1)!.position };
  const posts: Post[] = [];
  for (let after: string | undefined; ;) {
    const { edges, pageInfo }: AnyData = (await client.read<AnyData>(query, { ...variables, after })).user.posts;
    posts.push(...edges.map(({ node }: { node: Post }) => node));
    if (!pageInfo.hasNextPage) return posts;
    after = pageInfo.endCursor;
  }
}
