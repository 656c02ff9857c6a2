import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { limits } from '../../src/config/limits.ts';
import { live } from '../../src/network/model/live-schema.ts';
import { verifySystem } from '../../src/operations/verify/verify-system.ts';
import { seededRandom } from '../../src/platform/random.ts';
import { tokenOf } from '../support/lived-in/log-in.ts';
import { online, signUp } from '../support/people-online.ts';
import type { Online } from '../support/people-online.ts';
import { tempDir } from '../support/temp-dir.ts';
import { startWholeSystem } from '../support/whole-system.ts';
import type { WholeSystem } from '../support/whole-system.ts';
import { readZip } from '../support/zip.ts';
import { seed } from '../support/seeds.ts';

let system: WholeSystem;
beforeAll(async () => void (system = await startWholeSystem({ livedIn: true, operators: 'ben' })));
afterAll(() => system?.stop());

type Edge = { node: { text: string } };
const textsOf = (edges: readonly Edge[]) => edges.map(({ node }) => node.text);
const now = async (person: Online, field: string) => (await system.caughtUp(), await person.ask(`{ it: ${field} }`)).it;
const read = async (person: Online, field: string) => textsOf((await now(person, `${field} { edges { node { text } } }`)).edges);
const sinceNow = async (person: Online) => `since: "${(await now(person, 'publicTimeline { pageInfo { position } }')).pageInfo.position}"`;
const often = { interval: 2, timeout: 10_000 };
const context = { signal: new AbortController().signal, report: () => undefined };

/** As an argument. */
async function createList(owner: Online, input = 'title: "Quay"'): Promise<string> {
  return `id: "${(await owner.ask(`mutation { createList(input: { ${input} }) { list { id } } }`)).createList.list.id}"`;
}

test('a list is its owner’s alone, holds people whom the owner follows, and has limits', async () => {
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
  expect(await now(owner, 'lists(with: "kept") { title memberCount members { edges { node { handle } } } }')).toEqual([
    { title: 'The quay', memberCount: 1, members: { edges: [{ node: { handle: 'kept' } }] } },
  ]);
  expect(await now(owner, 'lists(with: "ben") { id }')).toEqual([]);

  expect(await now(member, `list(${list}) { title }`)).toBeNull();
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
  expect(await now(owner, 'followsTag(tag: "MÖWEN")')).toBe(true);
  const file = join(await tempDir('lists'), 'keeper.zip');
  await system.runJob({ job: 'export-user', arguments: { handle: 'keeper', file } }, context);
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
  expect(await now(owner, 'lists { id }')).toEqual([]);
});

test('a home hears of a followed hashtag, its posts and their end, also after a pause; not of a limited account', async () => {
  const [reader, writer] = await signUp(system.urls[0], 'watcher', 'skipper');
  const changes = async () => `homeTimelineChanges(${await sinceNow(reader)}) { kind: __typename }`;
  const open = reader.listen<{ kind: string }>(await changes());
  async function hears(does: () => Promise<unknown>, kind: string, afterPause = kind) {
    const [resumed, heard] = [await changes(), open.entries.length];
    await does();
    await expect.poll(() => open.entries.slice(heard), often).toEqual([{ kind }]);
    const { entries } = reader.listen(resumed);
    await expect.poll(() => entries, often).toEqual([{ kind: afterPause }]);
  }
  const { id } = await writer.post('older #buoys');
  await hears(() => reader.act('followTag', 'tag: "buoys"'), 'TimelineReset');
  await hears(() => writer.post('newer #Buoys'), 'PostAdded');
  const statements = vi.spyOn(system.node.readSide!.database, 'query');
  expect(await read(reader, 'homeTimeline')).toEqual(['newer #Buoys', 'older #buoys']);
  expect(JSON.stringify(statements.mock.calls)).not.toContain('followed_tags');
  statements.mockRestore();

  await writer.act('deletePost', `id: "${(await writer.post('closed #buoys', { visibility: 'FOLLOWERS' })).id}"`);
  await hears(() => writer.act('deletePost', `id: "${id}"`), 'PostRemoved', 'TimelineReset');
  const operator = online(system.urls[0], 'ben', await tokenOf(system.urls[0], 'ben'));
  await hears(() => operator.act('decide', 'handle: "skipper", measures: [LIMIT], words: "Stop"'), 'TimelineReset');
  await writer.post('limited #buoys');
  for (const end of ['first', 'last']) expect(await read(reader, `homeTimeline(${end}: 9)`)).toEqual([]);
  await hears(() => reader.act('unfollowTag', 'tag: "#BUOYS"'), 'TimelineReset');
  expect(open.entries).toHaveLength(5);
});

test('an edit brings a post home with a followed hashtag, and takes it away', async () => {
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
  readonly answers: string;
  readonly isPublic: boolean;
}

test(`pages from SQL, pages from memory and pushes agree with a model (seed ${seed})`, async () => {
  const random = seededRandom(seed);
  const pick = <T>(from: readonly T[]): T => from[Math.floor(random.float() * from.length)]!;
  const [me, ...others] = await signUp(system.urls[0], 'chooser', 'gull', 'tern', 'skua');
  const reader = online(system.urls[1], me.handle, me.token);
  const list = await createList(me);
  await me.act('muteWord', 'word: "herring"');

  const [follows, members, tags, muted, blocking] = [new Set([me.handle]), new Set(), new Set<string>(), new Set(), new Set()];
  const posts: Post[] = [];
  const isWanted = ({ author, answers, text }: Post) =>
    !text.includes('herring') && [author, answers].every((one) => !muted.has(one) && !blocking.has(one));
  const isAmong = (people: Set<unknown>, { author, answers }: Post) => people.has(author) && people.has(answers);
  const isTagged = ({ isPublic, text }: Post) => isPublic && [...tags].some((tag) => text.includes(tag));
  const since = await sinceNow(me);
  const timelines = [
    { field: 'homeTimeline(', has: (post: Post) => isWanted(post) && (isAmong(follows, post) || isTagged(post)) },
    { field: `listTimeline(${list},`, has: (post: Post) => isWanted(post) && isAmong(members, post) },
  ].map((each) => ({ ...each, due: [] as string[], pushed: reader.listen<Edge>(`${each.field} ${since}) { node { text } }`).entries }));

  async function write(author: Online) {
    const text = `${posts.length} ${pick(['', '#ebb', '#flood', '#ebb #flood', '#ebb herring'])}.`;
    const visibility = pick(['PUBLIC', 'PUBLIC', 'PUBLIC', 'UNLISTED', 'FOLLOWERS']);
    const parent = random.float() < 0.3 ? pick(posts.filter(({ isPublic }) => isPublic)) : undefined;
    const { id } = await author.post(text, { visibility, inReplyTo: parent?.id });
    const post = { id, text, author: author.handle, answers: parent?.author ?? author.handle, isPublic: visibility === 'PUBLIC' };
    posts.unshift(post);
    for (const { has, due } of timelines) if (has(post)) due.push(text);
  }

  /** What hides or parts is undone at the next turn of that person, so that much shows. */
  async function change(other: Online) {
    const [{ handle }, tag] = [other, pick(['#ebb', '#flood'])];
    const [them, mine] = [`handle: "${handle}"`, `handle: "${me.handle}"`];
    const part = () => [follows.delete(handle), members.delete(handle)];
    if (random.float() < 0.25) return me.act(tags.delete(tag) ? 'unfollowTag' : (tags.add(tag), 'followTag'), `tag: "${tag}"`);
    if (blocking.delete(handle)) return other.act('unblock', mine);
    if (muted.delete(handle)) return me.act('unmute', them);
    if (!follows.has(handle)) return (follows.add(handle), me.act('follow', them));
    if (!members.has(handle)) return (members.add(handle), me.act('addToList', `${list}, ${them}`));
    ends += 1;
    return [
      () => (members.delete(handle), me.act('removeFromList', `${list}, ${them}`)),
      () => (muted.add(handle), me.act('mute', them)),
      () => (part(), me.act('unfollow', them)),
      () => (part(), other.act('removeFollower', mine)),
      () => (part(), blocking.add(handle), other.act('block', mine)),
    ][ends % 5]!();
  }

  let ends = 0;
  for (let round = 0; round < 33; round += 1) {
    expect(await change(pick(others))).toBeUndefined();
    for (const author of others) await write(author);
    for (const { field, has, due, pushed } of timelines) {
      await expect.poll(() => textsOf(pushed), often).toEqual(due);
      const expected = posts.filter(has).map(({ text }) => text);
      // Memory never gives the oldest.
      expect(await read(reader, `${field} last: 100)`)).toEqual(expected);
      const { edges, pageInfo } = await now(reader, `${field} first: 4) { edges { node { text } } pageInfo { endCursor hasNextPage } }`);
      const older = pageInfo.hasNextPage ? await read(reader, `${field} first: 100, after: "${pageInfo.endCursor}")`) : [];
      expect([...textsOf(edges), ...older]).toEqual(expected);
    }
  }
  expect(ends).toBeGreaterThanOrEqual(5);
  for (const { field, has } of timelines) {
    const { entries } = reader.listen<Edge>(`${field} ${since}) { node { text } }`);
    await expect.poll(() => textsOf(entries).toReversed(), often).toEqual(posts.filter(has).map(({ text }) => text));
  }
});

test('verify finds all sound, and a replay gives the same rows', async () => {
  expect(
    await verifySystem({ log: system.node.log, database: system.node.readSide!.database }, { sample: { users: 100, seed } }, context),
  ).toMatchObject({ sound: true });
  expect(JSON.stringify(await system.runJob({ job: 'replay', arguments: {} }, context))).not.toMatch(/"outcome":"(?!equal)/);
});
