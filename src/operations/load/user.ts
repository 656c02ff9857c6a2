import { queries } from './documents.ts';
import type { VirtualUser, Run } from './virtual-user.ts';
import type { Post, User } from '../../../bin/load.d.ts';

interface Entries {
  readonly edges: readonly { readonly node: PostNode }[];
}
interface PostNode {
  readonly id: string;
  readonly text: string;
  readonly author: { readonly handle: string };
}

/**
 * Creates the scenario API for one action. Its first operation is timed from the scheduled time (`dueMs`, on the monotonic clock), which
 * avoids coordinated omission when the servers or this client fall behind.
 */
export function createScenarioUser(client: VirtualUser, { clock, measurements, everybody }: Run, dueMs: number): User {
  let from: number | undefined = dueMs;

  async function measured<Result>(name: string, operation: () => Promise<Result>): Promise<Result> {
    const startMs = from ?? clock.monotonicMs();
    from = undefined;
    const result = await operation();
    measurements.recordLatency(name, clock.monotonicMs() - startMs);
    return result;
  }
  const write = <Result>(name: string, operation: () => Promise<Result>) => {
    measurements.writing.add(name);
    return measured(name, operation);
  };
  const read = (name: string, document: string, variables: object) => measured(name, () => client.query(document, variables));

  return {
    handle: client.handle,
    number: client.number,
    everybody,
    random: () => client.random.float(),
    pick: (values) => values[Math.floor(client.random.float() * values.length)],

    signUp: () => write('signUp', () => client.signUp()),
    async post(text, inReplyTo) {
      const input = { text, ...(inReplyTo && { inReplyTo: inReplyTo.id }) };
      const { post } = await write('post', () => client.command('createPost', input));
      return post ? toPost(post as PostNode) : undefined;
    },
    like: async ({ id }) => void (await write('like', () => client.command('like', { id }))),
    repost: async ({ id }) => void (await write('repost', () => client.command('repost', { id }))),
    follow: (handle) => write('follow', () => client.follow(handle)),
    async home(count = 20) {
      const { homeTimeline } = await read('home', queries.home, { first: count });
      return toPosts(homeTimeline as Entries);
    },
    async profile(handle) {
      const { user } = await read('profile', queries.profile, { handle });
      return user ? toPosts((user as { posts: Entries }).posts) : [];
    },
    async thread({ id }) {
      const { post } = await read('thread', queries.thread, { id });
      const lines = (post as { linesBelow: { post: PostNode | null }[] } | null)?.linesBelow ?? [];
      return lines.flatMap((line) => (line.post ? toPost(line.post) : []));
    },
    subscribe: async () => client.subscribe(),
    ask: (name, document, variables = {}) => (isMutation(document) ? write : measured)(name, () => client.query(document, variables)),
  };
}

/** Skips leading comments. */
function isMutation(document: string): boolean {
  return /^\s*(?:#.*\s*)*mutation\b/.test(document);
}

function toPosts({ edges }: Entries): Post[] {
  return edges.map(({ node }) => toPost(node));
}

function toPost({ id, text, author }: PostNode): Post {
  return { id, text, author: author.handle };
}
