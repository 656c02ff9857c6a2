import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { createFindings } from '../../src/operations/verify/findings.ts';
import { parseAccountKey, userIdOf, type UserId } from '../../src/events/ids.ts';
import type { Page, PageRange } from '../../src/projections/pages.ts';
import type { PostRow } from '../../src/network/model/rows/post-row.ts';
import type { UserList } from '../../src/network/graph/relationships/user-lists.ts';
import { statusChanges } from '../support/lived-in/people.ts';
import { readAll } from '../support/whole-log.ts';
import { startWholeSystem, type WholeSystem } from '../support/whole-system.ts';
import { createQueries, type Queries } from '../support/queries.ts';
import { createNetworkModel, type NetworkModel } from '../support/model/network-model.ts';
import type { ModelPost, ModelUser } from '../support/model/model-rows.ts';

// Compares every list with a reference model built from the log, on a site with suspensions, deletions, blocks and mutes.

let system: WholeSystem;
let model: NetworkModel;
let readModel: Queries;
beforeAll(async () => {
  system = await startWholeSystem({ livedIn: true });
  await system.caughtUp();
  readModel = createQueries(system.node.readSide!.database, system.node.log.id);
  model = createNetworkModel(system.node.log.namespace, createFindings(1));
  for (const commit of await readAll(system.node.log)) model.apply(commit);
});
afterAll(() => system?.stop());

const whole: PageRange = { take: 'first', count: 100 };
const idOf = (handle: string): UserId => userIdOf(parseAccountKey(handle)!, system.node.log.namespace);
const isActive = (id: UserId) => model.users.get(id)!.standing === 'active';
const hasBlock = (viewer: ModelUser | undefined, other: UserId) =>
  viewer !== undefined && (viewer.blocked.has(other) || viewer.blockedBy.has(other));

/** An anonymous viewer, a viewer without blocks or mutes, and several with them. */
describe.each([null, 'nora', 'ada', 'ben', 'hiro', 'wei'])('the viewer %s sees', (handle) => {
  const viewerOf = () => (handle === null ? undefined : model.users.get(idOf(handle))!);
  const shows = (other: UserId) => isActive(other) && !hasBlock(viewerOf(), other);

  const usersOf = async (list: UserList, owners: readonly string[]) => {
    const pages = await readModel.userLists(viewerOf()?.id ?? null, list, owners as UserId[], whole);
    return new Map(pages.map(({ rows }, index) => [owners[index]!, rows.map(({ user }) => user.id)]));
  };
  const newestFirst = (users: Iterable<UserId>) => [...users].filter(shows).toReversed();

  test('the likers and reposters of each post', async () => {
    const posts = [...model.posts.values()];
    const ids = posts.map(({ id }) => id);
    expect(await usersOf('likedBy', ids)).toEqual(new Map(posts.map(({ id, likes }) => [id, newestFirst(likes)])));
    expect(await usersOf('repostedBy', ids)).toEqual(new Map(posts.map(({ id, reposters }) => [id, newestFirst(reposters)])));
  });

  test('the followers and followees of each user', async () => {
    const users = [...model.users.values()];
    const ids = users.map(({ id }) => id);
    const byPlace = (follows: readonly (readonly [UserId, string])[]) =>
      follows.toSorted(([, a], [, b]) => (BigInt(a) < BigInt(b) ? -1 : 1)).map(([id]) => id);
    const followees = ({ followees: all }: ModelUser) => byPlace([...all].map(([id, { place }]) => [id, place]));
    const followers = ({ id }: ModelUser) =>
      byPlace(users.flatMap((other) => (other.followees.has(id) ? [[other.id, other.followees.get(id)!.place]] : [])));
    for (const [list, of] of [
      ['following', followees],
      ['followers', followers],
    ] as const)
      expect(await usersOf(list, ids)).toEqual(new Map(users.map((user) => [user.id, shows(user.id) ? newestFirst(of(user)) : []])));
  });

  test('the public timeline, hashtag timelines and posts by author', async () => {
    const viewer = viewerOf();
    const hides = (id: UserId | null) => id !== null && (hasBlock(viewer, id) || (viewer?.muted.has(id) ?? false));
    const isShown = ({ author, parentAuthor, mentioned }: ModelPost) =>
      isActive(author) && (author === viewer?.id || ![author, parentAuthor, ...mentioned].some(hides));
    const posts = await allPages((range) => readModel.publicTimeline(viewer?.id ?? null, range));
    expect(posts.map(({ id }) => id)).toEqual(
      [...model.posts.values()]
        .filter((post) => post.isPublic && isShown(post))
        .map(({ id }) => id)
        .toReversed(),
    );

    const ids = (rows: readonly PostRow[]) => rows.map(({ id }) => id);
    for (const tag of ['birds', 'птицы', 'طيور', 'पक्षी', 'นก', '鳥', '새']) {
      const tagged = await allPages((range) => readModel.hashtagTimeline(viewer?.id ?? null, tag, range));
      expect(tagged.length, tag).toBeGreaterThan(0);
      expect(ids(tagged), tag).toEqual(ids(posts.filter(({ text }) => text.split(/\s/u).includes(`#${tag}`))));
    }
    for (const author of ['ada', 'hugo', 'dan', 'eve', 'gwen'].map(idOf)) {
      const search = { words: [], authors: [author] };
      const found = await allPages((range) => readModel.searchPosts(viewer?.id ?? null, search, range));
      expect(ids(found)).toEqual(ids(posts.filter((post) => post.author.id === author)));
    }
  });
});

async function allPages(read: (range: PageRange) => Promise<Page<PostRow>>): Promise<PostRow[]> {
  const rows: PostRow[] = [];
  for (let after = whole; ;) {
    const page = await read(after);
    rows.push(...page.rows);
    if (!page.hasNextPage) return rows;
    const last = rows.at(-1)!;
    after = { ...whole, after: last.entry?.position ?? last.position };
  }
}

test('the fixture contains suspended, deleted and restored accounts', () => {
  expect([...statusChanges.suspended, ...statusChanges.deleted].some((handle) => isActive(idOf(handle)))).toBe(false);
  expect(statusChanges.restored.every((handle) => isActive(idOf(handle)))).toBe(true);
});

test.each(['nora', 'ada', 'ben', 'hiro', 'wei'])('%s sees the posts that they like', async (handle) => {
  const viewer = model.users.get(idOf(handle))!;
  const liked = await allPages((range) => readModel.likedPosts(viewer.id, range));
  const expected = [...model.posts.values()].filter(
    ({ author, likes }) => likes.has(viewer.id) && isActive(author) && !hasBlock(viewer, author),
  );
  expect(new Set(liked.map(({ id }) => id))).toEqual(new Set(expected.map(({ id }) => id)));
});
