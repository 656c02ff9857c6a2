import { queries } from './documents.ts';
import type { Person, Run } from './person.ts';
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
 * A user for one turn. The first operation of a turn counts from the moment when the turn was due: so it counts for everybody who had to wait when
 * the servers, or this client, were late. `dueMs`: monotonic.
 */
export function userFor(person: Person, { clock, measurements, everybody }: Run, dueMs: number): User {
  let from: number | undefined = dueMs;

  async function measured<Result>(name: string, operation: () => Promise<Result>): Promise<Result> {
    const begun = from ?? clock.monotonicMs();
    from = undefined;
    const result = await operation();
    measurements.answered(name, clock.monotonicMs() - begun);
    return result;
  }
  const write = <Result>(name: string, operation: () => Promise<Result>) => {
    measurements.writing.add(name);
    return measured(name, operation);
  };
  const read = (name: string, document: string, variables: object) => measured(name, () => person.query(document, variables));

  return {
    handle: person.handle,
    number: person.number,
    everybody,
    random: () => person.random.float(),
    pick: (values) => values[Math.floor(person.random.float() * values.length)],

    signUp: () => write('signUp', () => person.signUp()),
    async post(text, inReplyTo) {
      const input = { text, ...(inReplyTo && { inReplyTo: inReplyTo.id }) };
      const { post } = await write('post', () => person.command('createPost', input));
      return post ? postOf(post as PostNode) : undefined;
    },
    like: async ({ id }) => void (await write('like', () => person.command('like', { id }))),
    repost: async ({ id }) => void (await write('repost', () => person.command('repost', { id }))),
    follow: (handle) => write('follow', () => person.follow(handle)),
    async home(count = 20) {
      const { homeTimeline } = await read('home', queries.home, { first: count });
      return postsOf(homeTimeline as Entries);
    },
    async profile(handle) {
      const { user } = await read('profile', queries.profile, { handle });
      return user ? postsOf((user as { posts: Entries }).posts) : [];
    },
    async thread({ id }) {
      const { post } = await read('thread', queries.thread, { id });
      return post ? (post as { thread: PostNode[] }).thread.map(postOf) : [];
    },
    subscribe: async () => person.subscribe(),
    ask: (name, document, variables = {}) => (isMutation(document) ? write : measured)(name, () => person.query(document, variables)),
  };
}

/** Comments may stand before it. */
function isMutation(document: string): boolean {
  return /^\s*(?:#.*\s*)*mutation\b/.test(document);
}

function postsOf({ edges }: Entries): Post[] {
  return edges.map(({ node }) => postOf(node));
}

function postOf({ id, text, author }: PostNode): Post {
  return { id, text, author: author.handle };
}
