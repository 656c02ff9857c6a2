import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import type { EventLog, RecordedCommit } from '../../../src/events/event-log.ts';
import { userIdOf } from '../../../src/events/ids.ts';
import type { AccountKey } from '../../../src/platform/handle.ts';
import { pollExpiry } from '../../../src/network/content/polls/jobs.ts';
import { live } from '../../../src/network/model/sql/live-schema.ts';
import type { PostId } from '../../../src/network/model/values/post-id.ts';
import { networkProjection } from '../../../src/network/tables.ts';
import { redactDeleted } from '../../../src/operations/log-copy/forget.ts';
import { verifySystem } from '../../../src/operations/verify/verify-system.ts';
import { systemClock } from '../../../src/platform/clock.ts';
import { tableSql, type SchemaName } from '../../../src/projections/projection.ts';
import { inSchema } from '../../../src/projections/tables/table-sql.ts';
import { postsOn } from '../../support/archives.ts';
import { userClient, signUp, type UserClient } from '../../support/user-client.ts';
import { download, upload } from '../../support/images.ts';
import { startWholeSystem, type WholeSystem } from '../../support/whole-system.ts';
import { extractZip } from '../../support/zip.ts';
import { runOnce } from '../../support/run-job.ts';

let system: WholeSystem;
let ada: UserClient, bob: UserClient, cat: UserClient, dan: UserClient;
beforeAll(async () => {
  system = await startWholeSystem({ secondGateway: true });
  [ada, bob, cat, dan] = await signUp(system.urls[0], 'ada', 'bob', 'cat', 'dan');
  bob = userClient(system.urls[1], 'bob', bob.token);
  await bob.act('follow', 'handle: "ada"');
  await send('dan', { type: 'SetRole', by: idOf('ada'), moderator: true });
});
afterAll(() => system?.stop());

type Id = { readonly id: string };
const context = { signal: new AbortController().signal, report: () => undefined };
const idOf = (handle: string) => userIdOf(handle as AccountKey, system.node.log.namespace);
const send = (handle: string, command: Parameters<WholeSystem['node']['commands']['send']>[1]) =>
  system.node.commands.send(idOf(handle), command);
const readLatest = async (user: UserClient, field: string) => (await system.caughtUp(), (await user.ask(`{ it: ${field} }`)).it);
const read = (user: UserClient, { id }: Id, fields: string) => readLatest(user, `post(id: "${id}") { ${fields} }`);
const edit = ({ id }: Id, input: string, user = ada) => user.act('editPost', `id: "${id}" ${input}`);
const vote = (user: UserClient, { id }: Id, choices: string) => user.act('vote', `id: "${id}" choices: ${choices}`);
const nodes = async (user: UserClient, list: string, fields: string) =>
  (await readLatest(user, `${list} { edges { node { ${fields} } } }`)).edges.map(({ node }: { node: object }) => node);
const texts = async (user: UserClient, list: string) => (await nodes(user, list, '... on Post { text }')).flatMap(Object.values);
const notificationsAbout = async (user: UserClient, { id }: Id) =>
  (await nodes(user, 'notifications', 'id kind post { id }')).filter(({ post }: { post?: Id }) => post?.id === id);
const since = async () => `since: "${(await readLatest(ada, 'publicTimeline { pageInfo { position } }')).pageInfo.position}"`;
const endPollsDueIn = (ms: number) => runOnce(pollExpiry({ ...system.services, clock: { ...systemClock, now: () => Date.now() + ms } }));

async function commitsOf(log: EventLog): Promise<RecordedCommit[]> {
  const end = (await system.node.log.tail())!.position.commit;
  const commits: RecordedCommit[] = [];
  for await (const batch of log.subscribe('start', context.signal)) if (commits.push(...batch) >= end) break;
  return commits;
}

test('an edited post keeps its position in every list, and has an edit history', { tags: 'journey' }, async () => {
  const post = await ada.post('a sparow #wrong', { language: 'en', contentWarning: 'birds' });
  await ada.post('later sparrow #right');
  await edit(post, 'text: "a sparrow #right" contentWarning: null');
  const lists = [
    'homeTimeline(first: 9)',
    'homeTimeline(last: 9)',
    'publicTimeline',
    'hashtagTimeline(tag: "right")',
    'search(text: "sparrow", type: POSTS)',
  ];
  for (const list of lists) expect(await texts(bob, list), list).toEqual(['later sparrow #right', 'a sparrow #right']);
  for (const list of ['hashtagTimeline(tag: "wrong")', 'search(text: "sparow", type: POSTS)']) expect(await texts(bob, list)).toEqual([]);
  expect(await read(cat, post, 'editedAt language sensitive edits { text contentWarning }')).toEqual({
    editedAt: expect.any(String),
    language: 'en',
    sensitive: false,
    edits: [
      { text: 'a sparrow #right', contentWarning: null },
      { text: 'a sparow #wrong', contentWarning: 'birds' },
    ],
  });
});

test('edits are validated and idempotent, and concurrent edits are merged', async () => {
  const post = await ada.post('secret one');
  expect(await edit(post, 'text: "mine"', bob)).toBe('cannot-edit-others');
  expect(await edit(post, 'text: " "')).toBe('post-empty');
  expect(await edit(post, `text: "${'x'.repeat(501)}"`)).toBe('post-too-long');
  expect(await edit(post, 'text: "secret one"')).toBeUndefined();
  expect(await read(ada, post, 'editedAt edits { text }')).toEqual({ editedAt: null, edits: [] });
  const once = 'text: "secret two" commandId: "once"';
  await Promise.all([edit(post, once), edit(post, 'language: "de" commandId: "other"'), edit(post, 'contentWarning: "so"')]);
  expect(await read(ada, post, 'text language contentWarning')).toEqual({ text: 'secret two', language: 'de', contentWarning: 'so' });
  for (let number = 4; number <= 50; number += 1) expect(await edit(post, `text: "secret ${number}"`)).toBeUndefined();
  expect(await edit(post, 'text: "more"')).toBe('too-many-edits');
  expect(await edit(post, 'text: "more" commandId: "once"')).toBe('command-id-reused');
  await ada.act('deletePost', `id: "${post.id}"`);
  expect([await edit(post, once), await edit(post, 'text: "more"')]).toEqual([undefined, 'post-not-found']);
  expect(JSON.stringify(await commitsOf(await redactDeleted(system.node.log, context, Date.now())))).not.toContain('secret');
});

test('an edit notifies newly mentioned users and, once, those who shared the post, but not users who were already mentioned', async () => {
  const post = await ada.post('hello @dan');
  await bob.act('repost', `id: "${post.id}"`);
  await bob.post('look', { quote: post.id });
  const before = await notificationsAbout(dan, post);
  const subscription = `notifications(${await since()}) { node { kind } }`;
  const [toBob, toCat] = [bob.listen(subscription), cat.listen(subscription)];
  await Promise.all([toBob.connected, toCat.connected]);
  await edit(post, 'text: "hello @cat @dan"');
  await expect.poll(() => toBob.entries).toEqual([{ node: { kind: 'EDIT' } }]);
  await expect.poll(() => toCat.entries).toEqual([{ node: { kind: 'MENTION' } }]);
  expect(await notificationsAbout(dan, post)).toEqual(before);
  expect(await read(ada, post, 'mentions { handle }')).toEqual({ mentions: [{ handle: 'cat' }, { handle: 'dan' }] });
  await edit(post, 'text: "hello @cat"');
  expect([await notificationsAbout(dan, post), await notificationsAbout(bob, post)]).toMatchObject([[], [{ kind: 'EDIT' }]]);
});

test('an edit is delivered only to subscribers who can see the post', async () => {
  const [followersOnly, publicPost] = [await ada.post('for @cat', { visibility: 'FOLLOWERS' }), await ada.post('open')];
  await edit(publicPost, 'text: "missed"');
  await bob.act('mute', 'handle: "dan"');
  const [home, changes] = [bob.listen('postChanges { text }'), bob.listen(`homeTimelineChanges(${await since()}) { __typename }`)];
  const [toCat, toDan] = [cat, dan].map((user) => user.listen(`postChanges(ids: ["${followersOnly.id}", "${publicPost.id}"]) { text }`));
  for (const each of [toCat!, toDan!]) await expect.poll(() => each.entries).toEqual([{ text: 'missed' }]);
  await edit(followersOnly, 'text: "for @dan #inner"');
  await edit(publicPost, 'text: "end"');
  await expect.poll(() => toCat!.entries).toEqual([{ text: 'missed' }, { text: 'end' }]);
  await expect.poll(() => toDan!.entries).toEqual([{ text: 'missed' }, { text: 'for @dan #inner' }, { text: 'end' }]);
  await expect.poll(() => home.entries).toContainEqual({ text: 'end' });
  await expect.poll(() => changes.entries).toEqual([{ __typename: 'TimelineReset' }]);
  expect((await texts(bob, 'homeTimeline')).join()).not.toContain('for @');
  expect(await read(cat, followersOnly, 'edits { text }')).toBeNull();
  for (const list of ['hashtagTimeline(tag: "inner")', 'search(text: "inner", type: POSTS)']) expect(await texts(ada, list)).toEqual([]);
});

test('an edit can change alt text and remove images, and a report retains the reported version', async () => {
  const [kept, dropped] = [await upload(system.urls[0], ada.token!), await upload(system.urls[0], ada.token!)];
  const post = await ada.post('kind', { media: [{ id: kept.id }] });
  await edit(post, `text: "rude" media: [{ id: "${kept.id}", description: "a wren" }, { id: "${dropped.id}" }]`);
  await cat.act('report', `postId: "${post.id}" reason: "rude"`);
  await edit(post, `text: "" media: [{ id: "${kept.id}" }]`);
  expect(await edit(post, 'media: [{ id: "none" }]')).toBe('media-not-found');
  expect((await read(cat, post, 'edits { media { description } removedMediaCount }')).edits).toEqual([
    { media: [{ description: 'a wren' }], removedMediaCount: 0 },
    { media: [{ description: 'a wren' }], removedMediaCount: 1 },
    { media: [{ description: null }], removedMediaCount: 0 },
  ]);
  const { url } = post.media[0]!;
  expect([(await download(url)).status, (await download(url.replace(kept.id, dropped.id))).status]).toEqual([200, 404]);
  const [{ post: evidence }] = (await readLatest(dan, 'moderation { cases { post { text pictures { url } edits { text } } } }')).cases;
  expect(evidence).toMatchObject({ text: 'rude', edits: [{ text: '' }, { text: 'rude' }, { text: 'kind' }] });
  expect((await download(evidence.pictures[1].url)).status).toBe(200);
});

test('a user whose mention was edited out of a followers-only post can report it, without exposing later versions to moderators', async () => {
  const post = await ada.post('dodo @cat', { visibility: 'FOLLOWERS' });
  await edit(post, 'text: "harmless"');
  await system.caughtUp();
  expect(await cat.act('report', `postId: "${post.id}" author: "ada" reason: "rude"`)).toBeUndefined();
  await edit(post, 'text: "private"');
  const found = await readLatest(dan, `moderation { case(handle: "ada", postId: "${post.id}") { post { text edits { text } } } }`);
  expect(found.case.post).toEqual({ text: 'dodo @cat', edits: [] });
});

test('a plain post causes no queries for edits, quotes or polls', async () => {
  const plain = await ada.post('plain');
  const rich = await ada.post('rich', { quote: plain.id, poll: { options: ['a', 'b'], seconds: 6_000 } });
  await edit(rich, 'text: "richer"');
  const query = vi.spyOn(system.node.readSide!.database, 'query');
  const statements = async (post: Id) => {
    await read(ada, post, 'editedAt edits { text } quote { state } poll { ended }');
    return query.mock.calls.map(([{ name = '' }]) => name).filter((name) => ['versions', 'quote-states', 'tallies'].includes(name));
  };
  expect(await statements(plain)).toEqual([]);
  // The state of a quote comes from the gateway's memory.
  expect((await statements(rich)).toSorted()).toEqual(['tallies', 'versions']);
  query.mockRestore();
});

test('a quote shows the quoted post until a block, a revocation or a deletion', { tags: 'journey' }, async () => {
  const post = await ada.post('quotable');
  const quote = (commandId: string) => cat.post('see @ada', { quote: post.id, commandId });
  const [first, second] = [await quote('first'), await quote('second')];
  const shown = async (which: Id) => Object.values((await read(bob, which, 'quote { state post { text } }')).quote);
  expect(await shown(first)).toEqual(['SHOWN', { text: 'quotable' }]);
  expect(await notificationsAbout(ada, first)).toMatchObject([{ kind: 'QUOTE' }]);
  await ada.act('block', 'handle: "cat"');
  expect(await shown(first)).toEqual(['UNAVAILABLE', null]);
  await ada.act('unblock', 'handle: "cat"');
  expect(await bob.act('revokeQuote', `id: "${first.id}"`)).toBe('not-quoted');
  await ada.act('revokeQuote', `id: "${first.id}"`);
  expect(await shown(first)).toEqual(['REVOKED', null]);
  expect((await read(bob, post, 'quotes { edges { node { id } } }')).quotes.edges).toEqual([{ node: { id: second.id } }]);
  await ada.act('deletePost', `id: "${post.id}"`);
  expect(await shown(second)).toEqual(['UNAVAILABLE', null]);
  expect(await quote('second')).toEqual(second);
  await expect(quote('third')).rejects.toThrow('post-not-found');
  const followersOnly = await ada.post('not so', { visibility: 'FOLLOWERS' });
  await expect(bob.post('see', { quote: followersOnly.id })).rejects.toThrow('post-closed');
  await expect(cat.post('see', { quote: followersOnly.id })).rejects.toThrow('post-not-found');
});

test('a poll counts each voter once, until PollEnded is recorded', { tags: 'journey' }, async () => {
  const poll = { options: ['wren', 'robin'], seconds: 600, multiple: true, hidesTotals: true };
  for (const wrong of [{ options: ['a'] }, { options: ['a', 'a '] }, { options: ['a', ''] }, { seconds: 59 }])
    await expect(ada.post('?', { poll: { ...poll, ...wrong } })).rejects.toThrow(/2 to 4 different|31 days/);
  const post = await ada.post('which?', { poll, commandId: 'poll' });
  expect(await ada.post('which?', { poll, commandId: 'poll' })).toEqual(post);
  for (const wrong of ['[]', '[2]', '[0, 0]']) await expect(vote(bob, post, wrong)).rejects.toThrow('from 0 to 1');
  expect([await vote(bob, post, '[1, 0]'), await vote(bob, post, '[0]'), await vote(cat, post, '[1]')]).toEqual([
    undefined,
    'already-voted',
    undefined,
  ]);
  const result = async () => (await read(cat, post, 'poll { ended voterCount viewerChoices options { voteCount } }')).poll;
  await endPollsDueIn(0);
  expect(await result()).toEqual({ ended: false, voterCount: 2, viewerChoices: [1], options: [{ voteCount: null }, { voteCount: null }] });
  await Promise.all([endPollsDueIn(601_000), endPollsDueIn(601_000)]);
  expect(await vote(dan, post, '[0]')).toBe('poll-ended');
  expect(await result()).toMatchObject({ ended: true, options: [{ voteCount: 1 }, { voteCount: 2 }] });
  expect([await notificationsAbout(ada, post), await notificationsAbout(bob, post), await notificationsAbout(dan, post)]).toMatchObject([
    [{ kind: 'POLL' }],
    [{ kind: 'POLL' }],
    [],
  ]);
  await send('cat', { type: 'DeleteAccount' });
  expect(await read(bob, post, 'poll { voterCount }')).toEqual({ poll: { voterCount: 1 } });
});

test('a vote committed after the end time does not count, even if the gateway accepted it', async () => {
  const postId = '019a8c5e-7b1a-7c3d-8e4f-0123456789ab' as PostId;
  const endsAt = Date.now() + 100;
  await send('ada', { type: 'CreatePost', postId, text: 'quick', details: { poll: { options: ['a', 'b'], endsAt } } });
  await expect.poll(Date.now).toBeGreaterThan(endsAt + 10);
  await send('bob', { type: 'Vote', postId, choices: [0], isLate: false });
  expect(await read(bob, { id: postId }, 'poll { voterCount }')).toEqual({ poll: { voterCount: 0 } });
  // End the poll now. Otherwise the node would end it while a later test compares rows.
  await endPollsDueIn(0);
  expect(await read(bob, { id: postId }, 'poll { ended voterCount }')).toEqual({ poll: { ended: true, voterCount: 0 } });
});

test('polls and quotes survive an export and import, and the export has the earlier versions of a post', async () => {
  const post = await dan.post('tea?', { poll: { options: ['yes', 'no'], seconds: 600 } });
  await vote(dan, post, '[1]');
  await edit(await dan.post('do vot', { quote: post.id }), 'text: "do vote"', dan);
  await system.caughtUp();
  const folder = system.node.directory.path;
  const [file, posts] = [join(folder, 'dan.zip'), join(folder, 'dan/outbox.json')];
  await system.runOperation({ job: 'export-user', arguments: { handle: 'dan', file } }, context);
  extractZip(file, join(folder, 'dan'));
  expect(JSON.parse(readFileSync(join(folder, 'dan/votes.json'), 'utf8')).orderedItems).toMatchObject([{ choices: ['no'] }]);
  expect(readFileSync(posts, 'utf8')).toContain('"updated"');
  const [earlier] = JSON.parse(readFileSync(join(folder, 'dan/earlier_versions.json'), 'utf8')).orderedItems;
  expect([earlier.text, readFileSync(posts, 'utf8')]).toEqual(['do vot', expect.stringContaining(earlier.post)]);
  await system.runOperation({ job: 'import', arguments: { posts, author: 'eve' } }, context);
  expect((await postsOn(ada, 'eve', 'text quote { post { author { handle } poll { options { voteCount } } } }')).slice(-1)).toEqual([
    { text: 'do vote', quote: { post: { author: { handle: 'eve' }, poll: { options: [{ voteCount: 0 }, { voteCount: 1 }] } } } },
  ]);
});

test('the projection produces the same rows for any batch size, for duplicate batches, and in a bulk load', async () => {
  const { database } = system.node.readSide!;
  const commits = await commitsOf(system.node.log);
  await expect.poll(() => networkProjection.cleanUp!.isNeeded(database, live)).toBe(false);
  const tables = ['posts', 'hashtags', 'mentions', 'picture_uses', 'quotes', 'votes', 'post_news'];
  const rowsOf = (schema: string) =>
    Promise.all(tables.map((table) => database.query({ text: `select * from ${schema}.${table} order by 1, 2, 3` })));
  for (const size of [7, commits.length]) {
    const schema: SchemaName = `batches${size}`;
    await database.query({ text: inSchema(`create schema ${schema}; ${networkProjection.tables.map(tableSql).join(';')}`, schema) });
    for (let at = 0; at < commits.length; at += size)
      for (let time = 0; time < 2; time += 1) await networkProjection.write(database, schema, commits.slice(at, at + size));
    while (await networkProjection.cleanUp!.step(database, schema));
    expect(await rowsOf(schema)).toEqual(await rowsOf(live));
  }
  expect(await verifySystem({ log: system.node.log, database }, { sample: { users: 10, seed: 1 } }, context)).toMatchObject({
    sound: true,
  });
});
