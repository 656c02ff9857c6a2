import { afterAll, beforeAll, expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { userIdOf, userStreamOf } from '../../../../src/events/ids.ts';
import type { UserEvent } from '../../../../src/events/event-types.ts';
import { readVisibleDescendantIds } from '../../../../src/network/content/threads/descendants.ts';
import { newPostId, type PostId } from '../../../../src/network/model/values/post-id.ts';
import type { AccountKey } from '../../../../src/platform/handle.ts';
import { seededRandom } from '../../../../src/platform/random.ts';
import { measureDatabaseCost } from '../../../support/database-cost.ts';
import { signUp, type UserClient } from '../../../support/user-client.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

let system: WholeSystem;
let reader: UserClient;
beforeAll(async () => {
  system = await startWholeSystem();
  [reader] = await signUp(system.urls[0], 'reader', 'author');
});
afterAll(() => system?.stop());

type State = 'public' | 'followers-only' | 'deleted';

/** Writes one post for each entry of `parents`, which has the index of its parent, or -1. */
async function writeTree(parents: readonly number[], states: readonly State[] = []): Promise<PostId[]> {
  const { log, clock, random } = system.node;
  const authorId = userIdOf('author' as AccountKey, log.namespace);
  const ids = parents.map(() => newPostId(clock, random));
  const events = ids.map((postId, at): UserEvent => ({
    type: 'PostCreated',
    postId,
    text: `post ${at}`,
    ...(parents[at]! >= 0 && { inReplyTo: { postId: ids[parents[at]!]!, authorId } }),
    ...(states[at] === 'followers-only' && { details: { visibility: 'followers' } }),
  }));
  for (const [at, postId] of ids.entries()) if (states[at] === 'deleted') events.push({ type: 'PostDeleted', postId });
  const stream = userStreamOf(authorId);
  while (events.length > 0)
    await log.append(stream, await log.head(stream), { time: clock.now(), events: events.splice(0, 500) as [UserEvent] });
  await system.caughtUp();
  return ids;
}

const range = (length: number) => Array.from({ length }, (_, at) => at);
const read = async (post: string, field: string): Promise<PostId[]> =>
  (await reader.ask(`{ post(id: "${post}") { page: ${field} { id } } }`)).post.page.map(({ id }: { id: PostId }) => id);
const lines = (post: string, first: number, after?: string) =>
  read(post, `linesBelow(first: ${first}, after: ${JSON.stringify(after ?? null)})`);
/** The list that Mastodon apps and public pages get. */
const visible = (post: PostId, count: number) => readVisibleDescendantIds(system.services.database, { viewer: null, post, count });

test.each([1, 2, 3])('every page of random tree %i is a slice of its depth-first order', async (seed) => {
  const random = seededRandom(seed);
  const pick = (count: number) => Math.floor(random.float() * count);
  const parents = range(40).map((at) => (at === 0 || pick(3) === 0 ? at - 1 : pick(at)));
  const states = range(40).map((at): State => (at < 2 || pick(2) === 0 ? 'public' : pick(3) === 0 ? 'deleted' : 'followers-only'));
  const ids = await writeTree(parents, states);
  const repliesTo = (parent: number) => range(40).filter((at) => parents[at] === parent);
  const postsBelow = (parent: number): PostId[] =>
    repliesTo(parent).flatMap((at) => (states[at] === 'public' ? [ids[at]!, ...postsBelow(at)] : []));
  const linesBelow = (parent: number): PostId[] =>
    repliesTo(parent).flatMap((at) => {
      const below = linesBelow(at);
      return states[at] === 'followers-only' && below.length === 0 ? [] : [ids[at]!, ...below];
    });

  for (const [at, post] of ids.slice(0, 2).entries()) {
    const expected = linesBelow(at);
    expect(await lines(post, 100)).toEqual(expected);
    for (const after of [...ids, 'nonsense', '']) {
      const start = expected.indexOf(after as PostId) + 1;
      if (start === 0) await expect(lines(post, 2, after)).rejects.toThrow('a reply below this post');
      else expect(await lines(post, 2, after)).toEqual(expected.slice(start, start + 2));
    }
    for (const count of [4, 100]) expect(await visible(post, count)).toEqual(postsBelow(at).slice(0, count));
  }
});

test('imported replies that form a cycle are listed once', async () => {
  const [a, b, c, outside] = await writeTree([2, 0, 1, -1]);
  expect([await lines(a!, 9), await visible(a!, 9), await lines(a!, 9, b)]).toEqual([[b, c], [b, c], [c]]);
  await expect(lines(outside!, 9, b)).rejects.toThrow('a reply below this post');
});

test.each<[string, (at: number) => number]>([
  ['wide', () => 0],
  ['deep', (at) => at - 1],
  ['branching', (at) => Math.floor((at - 1) / 3)],
])('a page of a %s thread costs about the same at ten times the size', async (_, parentOf) => {
  const trees: PostId[][] = [];
  for (const size of [200, 2_000]) trees.push(await writeTree(range(size).map((at) => (at === 0 ? -1 : parentOf(at)))));
  await system.node.readSide!.database.query({ text: 'vacuum analyze' });
  const pages: ((ids: PostId[]) => Promise<unknown>)[] = [
    (ids) => lines(ids[0]!, 20),
    (ids) => lines(ids[0]!, 20, ids[ids.length * 0.75]),
    (ids) => visible(ids[0]!, 20),
  ];
  for (const page of pages) {
    const small = await measureDatabaseCost(system, () => page(trees[0]!));
    const large = await measureDatabaseCost(system, () => page(trees[1]!));
    for (const count of ['buffers', 'rows'] as const) expect(large[count]).toBeLessThan(2 * small[count]);
  }
});

test('the Mastodon context and the public page have only the nearest posts of a very long thread', async () => {
  const { contextAncestorsMax, contextDescendantsMax } = limits;
  const focus = contextAncestorsMax + 1;
  const ids = await writeTree(range(focus + contextDescendantsMax + 2).map((at) => at - 1));
  const path = new URL((await reader.ask(`{ post(id: "${ids[focus]}") { url } }`)).post.url).pathname;
  const headers = { authorization: `Bearer ${reader.token}` };
  const response = await fetch(`${system.urls[0]}/api/v1/statuses/${path.split('/').at(-1)}/context`, { headers });
  expect(await response.json()).toMatchObject({
    ancestors: range(contextAncestorsMax).map((at) => ({ content: `<p>post ${1 + at}</p>` })),
    descendants: range(contextDescendantsMax).map((at) => ({ content: `<p>post ${focus + 1 + at}</p>` })),
  });
  const page = await (await fetch(`${system.urls[0]}${path}`)).text();
  expect([page.includes('post 0<'), page.includes('post 1<')]).toEqual([false, true]);
});
