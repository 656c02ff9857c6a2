import type { CommandRecord, PushRecord } from '../../src/operations/verify/records.ts';
import { seededRandom, type Random } from '../../src/platform/random.ts';
import { openLivePage, pause, type LivePage } from './live-page.ts';
import { readBack } from './read-back.ts';
import { createRetryingClient, type Acknowledged, type CommandField, type RetryingClient } from './retrying-client.ts';

export interface Load {
  /** The errors after which clients retried, as `CODE: message`. */
  readonly errors: ReadonlySet<string>;
  /** The number of completed commands. */
  answered(): number;
  /** Returns the longest latency since the previous call, including commands that are still in flight. */
  longestWaitMs(): number;
  /**
   * Stops sending commands. Resolves when all have completed and every subscriber has received a final marker post.
   * @throws if a client hit an error that cannot be retried.
   */
  finish(): Promise<void>;
  /** The responses that the clients received, as input for `starling verify`. */
  commandRecords(): CommandRecord[];
  pushRecords(): PushRecord[];
  /** Ends the subscriptions. */
  close(): Promise<void>;
}

export interface LoadOptions {
  readonly url: string;
  readonly seed: number;
  readonly clients: number;
  readonly subscribers: number;
  /** The total rate across all clients. */
  readonly commandsPerSecond: number;
  /** Aborts some attempts at random moments. */
  readonly cuts?: boolean;
  /** Checks read-your-writes after every command, and fails the load if it is violated. */
  readonly readsBack?: boolean;
}

/** Generates a steady load of users who register, follow, post and delete, and records every response and subscription event. */
export function startLoad(options: LoadOptions): Load {
  const stopping = new AbortController();
  const closing = new AbortController();
  const waiting = new Map<RetryingClient, number>();
  const handles = Array.from({ length: options.clients }, (_, index) => `load_${options.seed}_${index}`);
  let longest = 0;
  let answered = 0;
  const posts: { id: string; author: string }[] = [];

  const clients = handles.map((handle, index) => {
    const random = seededRandom(options.seed * 1_000 + index);
    const client = createRetryingClient({
      handle,
      url: () => options.url,
      ...(options.cuts && { cut: () => AbortSignal.timeout(random.float() < 0.3 ? 1 + Math.floor(random.float() * 40) : 15_000) }),
    });
    const own: VirtualUser = { client, page: undefined };
    return { own, random, running: runUser(own, random, index) };
  });

  async function command(client: RetryingClient, field: CommandField, input: object): Promise<Acknowledged | string> {
    const startedAt = performance.now();
    waiting.set(client, startedAt);
    try {
      const result = await client.command(field, input);
      if (options.readsBack && typeof result === 'object') await readBack(client, field, input, result);
      return result;
    } finally {
      waiting.delete(client);
      answered += 1;
      longest = Math.max(longest, performance.now() - startedAt);
    }
  }

  interface VirtualUser {
    readonly client: RetryingClient;
    /** The client's subscriptions, if it has any. */
    page: LivePage | undefined;
  }

  async function runUser(own: VirtualUser, random: Random, index: number): Promise<void> {
    const { client } = own;
    const registered = await command(client, 'register', { handle: client.handle, password: 'correct horse battery' });
    if (typeof registered === 'string') throw new Error(`${client.handle}: ${registered}`);
    if (index < options.subscribers) {
      own.page = openLivePage(client, options.url, registered.position, closing.signal);
    }
    while (!stopping.signal.aborted) {
      await pause((random.float() * 2_000 * options.clients) / options.commandsPerSecond, stopping.signal);
      if (stopping.signal.aborted) return;
      await act(client, random);
    }
  }

  async function act(client: RetryingClient, random: Random): Promise<void> {
    const roll = random.float();
    const other = handles[Math.floor(random.float() * handles.length)]!;
    // The other user may not have registered yet, so a "no such user" rejection is expected.
    if (roll < 0.25 && other !== client.handle) await command(client, 'follow', { handle: other });
    else if (roll < 0.33 && other !== client.handle) await command(client, 'unfollow', { handle: other });
    else if (roll < 0.4 && posts.length > 0) {
      const mine = posts.findLastIndex(({ author }) => author === client.handle);
      if (mine >= 0) await command(client, 'deletePost', { id: posts.splice(mine, 1)[0]!.id });
    } else {
      const created = await command(client, 'createPost', { text: `${client.handle} says ${random.float()}` });
      if (typeof created === 'object' && created.postId !== undefined) posts.push({ id: created.postId, author: client.handle });
    }
  }

  const allRunning = Promise.all(clients.map(({ running }) => running));
  // `finish` rethrows the error.
  allRunning.catch(() => undefined);
  return {
    get errors() {
      return new Set(clients.flatMap(({ own }) => [...own.client.errors]));
    },
    answered: () => answered,
    longestWaitMs() {
      const now = performance.now();
      const worst = Math.max(longest, ...[...waiting.values()].map((since) => now - since));
      longest = 0;
      return worst;
    },
    async finish() {
      stopping.abort();
      await allRunning;
      // Events arrive in order, so once the marker has arrived, all earlier events should have too.
      for (const [index, { own }] of clients.entries()) {
        if (own.page === undefined) continue;
        const { handle } = own.client;
        const last = await command(own.client, 'createPost', { text: 'the last one' });
        const other = clients[(index + 1) % clients.length]!.own.client;
        const mention = await command(other, 'createPost', { text: `the last one for @${handle}` });
        if (typeof last === 'string' || typeof mention === 'string') throw new Error('the marker post was rejected');
        await own.page.waitFor(last, mention);
      }
    },
    commandRecords: () =>
      clients.flatMap(({ own: { client } }) =>
        client.answered.map(({ field, ...result }) => ({ handle: client.handle, type: field, ...result })),
      ),
    pushRecords: () => clients.flatMap(({ own }) => own.page?.records() ?? []),
    async close() {
      closing.abort();
      await Promise.all(clients.map(async ({ own }) => own.page?.closed));
    },
  };
}
