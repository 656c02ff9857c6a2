import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { limits } from '../../src/config/limits.ts';
import { live } from '../../src/network/model/sql/live-schema.ts';
import { verifySystem } from '../../src/operations/verify/verify-system.ts';
import { seededRandom } from '../../src/platform/random.ts';
import { tokenOf } from '../support/lived-in/log-in.ts';
import { userClient, signUp, type UserClient } from '../support/user-client.ts';
import { tempDir } from '../support/temp-dir.ts';
import { startWholeSystem, type WholeSystem } from '../support/whole-system.ts';
import { readZip } from '../support/zip.ts';
import { seed } from '../support/seeds.ts';

let system: WholeSystem;
beforeAll(async () => void (system = await startWholeSystem({ secondGateway: true, livedIn: true, operators: 'ben' })));
afterAll(() => system?.stop());

type Edge = { node: { text: string } };
const textsOf = (edges: readonly Edge[]) => edges.map(({ node }) => node.text);
const readLatest = async (user: UserClient, field: string) => (await system.caughtUp(), await user.ask(`{ it: ${field} }`)).it;
const read = async (user: UserClient, field: string) => textsOf((await readLatest(user, `${field} { edges { node { text } } }`)).edges);
const sinceNow = async (user: UserClient) =>
  `since: "${(await readLatest(user, 'publicTimeline { pageInfo { position } }')).pageInfo.position}"`;
const polling = { interval: 2, timeout: 10_000 };
const context = { signal: new AbortController().signal, report: () => undefined };

/** Returns the list's id as a GraphQL argument. */
async function createList(owner: UserClient, input = 'title: "Quay"'): Promise<string> {
  return `id: "${(await owner.ask(`mutation { createList(input: { ${input} }) { list { id } } }`)).createList.list.id}"`;
}

test('a list is private to its owner, contains only followed users, and has limits', { tags: 'journey' }, async () => {
  const [owner, member] = await signUp(system.urls[0], 'keeper', 'kept');
  const once = `title: " The\\n quay ", commandId: "${'a'.repeat(32)}"`;
  const list = await createList(owner, once);
  expect(await createList(owner, once)).toBe(list);
  const add = () => owner.act('addToList', `${list}, handle: "@Kept"`);
  expect(await add()).toBe('member-not-followed');
  await member.act('lockAccount');
  await owner.act('follow', 'handle: "kept"');
  expect(await add()).toBe('member-not-followed');
  await member.act('unlockAccount');
  expect(await add()).toBeUndefined();
  expect(await readLatest(owner, 'lists(with: "kept") { title memberCount members { edges { node { handle } } } }')).toEqual([
    { title: 'The quay', memberCount: 1, members: { edges: [{ node: { handle: 'kept' } }] } },
  ]);
  expect(await readLatest(owner, 'lists(with: "ben") { id }')).toEqual([]);

  expect(await readLatest(member, `list(${list}) { title }`)).toBeNull();
  await expect(read(member, `listTimeline(${list})`)).rejects.toThrow('List not found');
  for (const id of [list, 'id: "7"']) expect(await member.act('deleteList', id)).toBe('list-not-found');
  for (const title of [' ', 'x'.repeat(101)]) expect(await owner.act('renameList', `${list}, title: "${title}"`)).toBe('title-invalid');
  expect(await owner.act('followTag', 'tag: "two words"')).toBe('tag-invalid');
  for (let count = 0; count < limits.listsMax; count += 1) await member.act('createList', 'title: "More"');
  expect(await member.act('createList', 'title: "More"')).toBe('too-many-lists');
  for (let count = 0; count < limits.followedTagsMax; count += 1) await member.act('followTag', `tag: "t${count}"`);
  expect(await member.act('followTag', 'tag: "more"')).toBe('too-many-followed-tags');

  await owner.act('renameList', `${list}, title: "Fish, \\"chips\\""`);
  await owner.act('followTag', 'tag: "#Möwen"');
  expect(await readLatest(owner, 'followsTag(tag: "MÖWEN")')).toBe(true);
  const file = join(await tempDir('lists'), 'keeper.zip');
  await system.runOperation({ job: 'export-user', arguments: { handle: 'keeper', file } }, context);
  const exported = (name: string) => readZip(file, name);
  expect(exported('lists.csv')).toMatch(/^"Fish, ""chips""",kept@.+\n$/);
  expect(JSON.parse(exported('private.json')).followedTags).toEqual(['möwen']);

  await member.act('deleteAccount');
  await system.caughtUp();
  const counts = ['lists', 'list_members', 'followed_tags'].map((table) => `(select count(*)::int from ${live}.${table}) as ${table}`);
  expect(await system.node.readSide!.database.query({ text: `select ${counts.join()}` })).toEqual([
    { lists: 1, list_members: 0, followed_tags: 1 },
  ]);
  await owner.act('deleteList', list);
  expect(await readLatest(owner, 'lists { id }')).toEqual([]);
});

test(
  'open and resumed home subscriptions track a followed hashtag and its posts, except those of limited accounts',
  { tags: 'journey' },
  async () => {
    const [reader, writer] = await signUp(system.urls[0], 'watcher', 'skipper');
    const changes = async () => `homeTimelineChanges(${await sinceNow(reader)}) { kind: __typename }`;
    const open = reader.listen<{ kind: string }>(await changes());
    async function expectChange(action: () => Promise<unknown>, kind: string, kindOnResume = kind) {
      const [resumed, receivedBefore] = [await changes(), open.entries.length];
      await action();
      await expect.poll(() => open.entries.slice(receivedBefore), polling).toEqual([{ kind }]);
      const { entries } = reader.listen(resumed);
      await expect.poll(() => entries, polling).toEqual([{ kind: kindOnResume }]);
    }
    const { id } = await writer.post('older #buoys');
    await expectChange(() => reader.act('followTag', 'tag: "buoys"'), 'TimelineReset');
    await expectChange(() => writer.post('newer #Buoys'), 'PostAdded');
    const statements = vi.spyOn(system.node.readSide!.database, 'query');
    expect(await read(reader, 'homeTimeline')).toEqual(['newer #Buoys', 'older #buoys']);
    expect(JSON.stringify(statements.mock.calls)).not.toContain('followed_tags');
    statements.mockRestore();

    await writer.act('deletePost', `id: "${(await writer.post('closed #buoys', { visibility: 'FOLLOWERS' })).id}"`);
    await expectChange(() => writer.act('deletePost', `id: "${id}"`), 'PostRemoved', 'TimelineReset');
    const operator = userClient(system.urls[0], 'ben', await tokenOf(system.urls[0], 'ben'));
    await expectChange(() => operator.act('decide', 'handle: "skipper", measures: [LIMIT], words: "Stop"'), 'TimelineReset');
    await writer.post('limited #buoys');
    for (const end of ['first', 'last']) expect(await read(reader, `homeTimeline(${end}: 9)`)).toEqual([]);
    await expectChange(() => reader.act('unfollowTag', 'tag: "#BUOYS"'), 'TimelineReset');
    expect(open.entries).toHaveLength(5);
  },
);

test('an edit that adds or removes a followed hashtag adds the post to the home timeline or removes it', async () => {
  const [reader, writer] = await signUp(system.urls[0], 'netter', 'mender');
  await reader.act('followTag', 'tag: "nets"');
  const { id } = await writer.post('plain');
  for (const text of ['with #nets', 'without']) {
    await writer.act('editPost', `id: "${id}", text: "${text}"`);
    for (const end of ['first', 'last']) expect(await read(reader, `homeTimeline(${end}: 9)`)).toEqual(text === 'without' ? [] : [text]);
  }
});

interface Post {
  readonly id: string;
  readonly text: string;
  readonly author: string;
  readonly repliesTo: string;
  readonly isPublic: boolean;
}

test(`pages from SQL, pages from memory and subscriptions agree with a model (seed ${seed})`, async () => {
  const random = seededRandom(seed);
  const pick = <T>(from: readonly T[]): T => from[Math.floor(random.float() * from.length)]!;
  const [me, ...others] = await signUp(system.urls[0], 'chooser', 'gull', 'tern', 'skua');
  const reader = userClient(system.urls[1], me.handle, me.token);
  const list = await createList(me);
  await me.act('muteWord', 'word: "herring"');

  const [follows, members, tags, muted, blocking] = [new Set([me.handle]), new Set(), new Set<string>(), new Set(), new Set()];
  const posts: Post[] = [];
  const isWanted = ({ author, repliesTo, text }: Post) =>
    !text.includes('herring') && [author, repliesTo].every((one) => !muted.has(one) && !blocking.has(one));
  const isAmong = (users: Set<unknown>, { author, repliesTo }: Post) => users.has(author) && users.has(repliesTo);
  const isTagged = ({ isPublic, text }: Post) => isPublic && [...tags].some((tag) => text.includes(tag));
  const since = await sinceNow(me);
  const timelines = [
    { field: 'homeTimeline(', has: (post: Post) => isWanted(post) && (isAmong(follows, post) || isTagged(post)) },
    { field: `listTimeline(${list},`, has: (post: Post) => isWanted(post) && isAmong(members, post) },
  ].map((each) => ({ ...each, due: [] as string[], received: reader.listen<Edge>(`${each.field} ${since}) { node { text } }`).entries }));

  async function write(author: UserClient) {
    const text = `${posts.length} ${pick(['', '#ebb', '#flood', '#ebb #flood', '#ebb herring'])}.`;
    const visibility = pick(['PUBLIC', 'PUBLIC', 'PUBLIC', 'UNLISTED', 'FOLLOWERS']);
    const parent = random.float() < 0.3 ? pick(posts.filter(({ isPublic }) => isPublic)) : undefined;
    const { id } = await author.post(text, { visibility, inReplyTo: parent?.id });
    const post = { id, text, author: author.handle, repliesTo: parent?.author ?? author.handle, isPublic: visibility === 'PUBLIC' };
    posts.unshift(post);
    for (const { has, due } of timelines) if (has(post)) due.push(text);
  }

  /** Blocks, mutes and unfollows are undone the next time that user is picked, so that most posts stay visible. */
  async function change(other: UserClient) {
    const [{ handle }, tag] = [other, pick(['#ebb', '#flood'])];
    const [them, mine] = [`handle: "${handle}"`, `handle: "${me.handle}"`];
    const endFollow = () => [follows.delete(handle), members.delete(handle)];
    if (random.float() < 0.25) return me.act(tags.delete(tag) ? 'unfollowTag' : (tags.add(tag), 'followTag'), `tag: "${tag}"`);
    if (blocking.delete(handle)) return other.act('unblock', mine);
    if (muted.delete(handle)) return me.act('unmute', them);
    if (!follows.has(handle)) return (follows.add(handle), me.act('follow', them));
    if (!members.has(handle)) return (members.add(handle), me.act('addToList', `${list}, ${them}`));
    removals += 1;
    return [
      () => (members.delete(handle), me.act('removeFromList', `${list}, ${them}`)),
      () => (muted.add(handle), me.act('mute', them)),
      () => (endFollow(), me.act('unfollow', them)),
      () => (endFollow(), other.act('removeFollower', mine)),
      () => (endFollow(), blocking.add(handle), other.act('block', mine)),
    ][removals % 5]!();
  }

  let removals = 0;
  for (let round = 0; round < 33; round += 1) {
    expect(await change(pick(others))).toBeUndefined();
    for (const author of others) await write(author);
    for (const { field, has, due, received } of timelines) {
      await expect.poll(() => textsOf(received), polling).toEqual(due);
      const expected = posts.filter(has).map(({ text }) => text);
      // `last` is always served from PostgreSQL.
      expect(await read(reader, `${field} last: 100)`)).toEqual(expected);
      const { edges, pageInfo } = await readLatest(
        reader,
        `${field} first: 4) { edges { node { text } } pageInfo { endCursor hasNextPage } }`,
      );
      const older = pageInfo.hasNextPage ? await read(reader, `${field} first: 100, after: "${pageInfo.endCursor}")`) : [];
      expect([...textsOf(edges), ...older]).toEqual(expected);
    }
  }
  expect(removals).toBeGreaterThanOrEqual(5);
  for (const { field, has } of timelines) {
    const { entries } = reader.listen<Edge>(`${field} ${since}) { node { text } }`);
    await expect.poll(() => textsOf(entries).toReversed(), polling).toEqual(posts.filter(has).map(({ text }) => text));
  }
});

test('verify rebuilds the same rows, and finds no errors', async () => {
  expect(
    await verifySystem({ log: system.node.log, database: system.node.readSide!.database }, { sample: { users: 100, seed } }, context),
  ).toMatchObject({ sound: true });
});
