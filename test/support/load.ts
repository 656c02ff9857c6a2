import { setMaxListeners } from 'node:events';
import type { CommandRecord, PushRecord } from '../../src/operations/verify/records.ts';
import { seededRandom } from '../../src/platform/random.ts';
import type { Random } from '../../src/platform/random.ts';
import { openLivePage, pause } from './live-page.ts';
import type { LivePage } from './live-page.ts';
import { readBack } from './read-back.ts';
import { createStubbornClient } from './stubborn-client.ts';
import type { Acknowledged, CommandField, StubbornClient } from './stubborn-client.ts';

export interface Load {
  /** Errors that clients met and repeated their commands after, as `CODE: message`. */
  readonly errors: ReadonlySet<string>;
  /** Answers so far. */
  answered(): number;
  /** The longest that any command waited for its answer of those that were answered, or still waited, since the last call of this. */
  longestWaitMs(): number;
  /**
   * No new commands: resolves when all have their answers, and subscribers everything that came before the last post of their own.
   * @throws what a client met that repeating could not help.
   */
  finish(): Promise<void>;
  /** What the clients were told, as `starling verify` reads it. */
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
  /** Of all clients together. */
  readonly commandsPerSecond: number;
  /** Cut the connection of some tries, at random moments. */
  readonly cuts?: boolean;
  /** Clients read each time what they wrote; one that does not see it ends the load with an error. */
  readonly readsBack?: boolean;
  /** Subscribers follow their home timeline alone, as clients of the first release do. */
  readonly homeOnly?: boolean;
}

/** People who register, follow each other, post and delete, steadily, and write down every yes and every push. */
export function startLoad(options: LoadOptions): Load {
  const stopping = new AbortController();
  const closing = new AbortController();
  setMaxListeners(0, stopping.signal, closing.signal);
  const waiting = new Map<StubbornClient, number>();
  const handles = Array.from({ length: options.clients }, (_, index) => `load_${options.seed}_${index}`);
  let longest = 0;
  let answered = 0;
  const posts: { id: string; author: string }[] = [];

  const clients = handles.map((handle, index) => {
    const random = seededRandom(options.seed * 1_000 + index);
    const client = createStubbornClient({
      handle,
      url: () => options.url,
      ...(options.cuts && { cut: () => AbortSignal.timeout(random.float() < 0.3 ? 1 + Math.floor(random.float() * 40) : 15_000) }),
    });
    const own: Own = { client, page: undefined };
    return { own, random, story: live(own, random, index) };
  });

  async function command(client: StubbornClient, field: CommandField, input: object): Promise<Acknowledged | string> {
    const begunAt = performance.now();
    waiting.set(client, begunAt);
    try {
      const answer = await client.command(field, input);
      if (options.readsBack && typeof answer === 'object') await readBack(client, field, input, answer);
      return answer;
    } finally {
      waiting.delete(client);
      answered += 1;
      longest = Math.max(longest, performance.now() - begunAt);
    }
  }

  interface Own {
    readonly client: StubbornClient;
    /** What it has open, if it subscribes. */
    page: LivePage | undefined;
  }

  async function live(own: Own, random: Random, index: number): Promise<void> {
    const { client } = own;
    const registered = await command(client, 'register', { handle: client.handle, password: 'correct horse battery' });
    if (typeof registered === 'string') throw new Error(`${client.handle}: ${registered}`);
    if (index < options.subscribers) {
      own.page = openLivePage(client, options.url, registered.position, closing.signal, options.homeOnly);
    }
    while (!stopping.signal.aborted) {
      await pause((random.float() * 2_000 * options.clients) / options.commandsPerSecond, stopping.signal);
      if (stopping.signal.aborted) return;
      await act(client, random);
    }
  }

  async function act(client: StubbornClient, random: Random): Promise<void> {
    const dice = random.float();
    const other = handles[Math.floor(random.float() * handles.length)]!;
    // "No such user" is an answer as well: that one has not registered yet.
    if (dice < 0.25 && other !== client.handle) await command(client, 'follow', { handle: other });
    else if (dice < 0.33 && other !== client.handle) await command(client, 'unfollow', { handle: other });
    else if (dice < 0.4 && posts.length > 0) {
      const mine = posts.findLastIndex(({ author }) => author === client.handle);
      if (mine >= 0) await command(client, 'deletePost', { id: posts.splice(mine, 1)[0]!.id });
    } else {
      const yes = await command(client, 'createPost', { text: `${client.handle} says ${random.float()}` });
      if (typeof yes === 'object' && yes.postId !== undefined) posts.push({ id: yes.postId, author: client.handle });
    }
  }

  const stories = Promise.all(clients.map(({ story }) => story));
  // Whoever waits for the end is told.
  stories.catch(() => undefined);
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
      await stories;
      // Entries come in order: whoever has the last one has all before it.
      for (const [index, { own }] of clients.entries()) {
        if (own.page === undefined) continue;
        const { handle } = own.client;
        const last = await command(own.client, 'createPost', { text: 'the last one' });
        const other = clients[(index + 1) % clients.length]!.own.client;
        const mention = await command(other, 'createPost', { text: `the last one for @${handle}` });
        if (typeof last === 'string' || typeof mention === 'string') throw new Error('the last post was refused');
        await own.page.waitFor(last, mention);
      }
    },
    commandRecords: () =>
      clients.flatMap(({ own: { client } }) =>
        client.answered.map(({ field, ...answer }) => ({ handle: client.handle, type: field, ...answer })),
      ),
    pushRecords: () => clients.flatMap(({ own }) => own.page?.records() ?? []),
    async close() {
      closing.abort();
      await Promise.all(clients.map(async ({ own }) => own.page?.over));
    },
  };
}
