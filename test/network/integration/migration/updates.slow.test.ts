import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { gql } from '../../../support/graphql-client.ts';
import { channel, day, deleted, member, migrationOf, post, user } from '../../../support/migration.ts';
import { quietOperation } from '../../../support/moderated-site.ts';
import { toJsonLines, useProduct } from '../../../support/product.ts';
import { tempDir } from '../../../support/temp-dir.ts';

const product = useProduct();
const { send, codes, as, act, find, findChannel, userId, logLength } = migrationOf(product);
const kept = 'changed-in-starling';

/** One row of each type that can end, by the user `name`, after the rows that they need. */
function relationsOf(name: string) {
  const [other, foe] = [`${name} other`, `${name} foe`];
  const base = [
    user(name),
    user(other, { locked: true }),
    user(foe),
    channel(name, 'APPROVAL'),
    channel(other, 'OPEN'),
    post(name, other, 1, { visibility: 'PUBLIC' }),
  ];
  const relations = [
    { type: 'follow', follower: name, followee: other },
    { type: 'block', blocker: name, blocked: foe },
    member(name, name),
    member(name, other),
    { type: 'like', user: name, post: name },
    { type: 'repost', user: name, post: name },
    { type: 'record', user: name, post: name, collection: 'kudos', key: '{post}' },
  ];
  return { base, relations, all: (code: string) => relations.map(() => code) };
}

test('the command finds every type that the file lacks, and its deletions spare what users added in Starling', async () => {
  const [stays, goes] = [relationsOf('stays'), relationsOf('goes')].map(({ base, relations }) => [...base, ...relations]);
  await send([...stays!, ...goes!]);
  await act((await product.customer()).externalId, 'like', `id: "${(await find('stays', 'id')).id}"`);
  const rows = join(await tempDir('rows'), 'rows.jsonl');
  await writeFile(rows, toJsonLines(stays!));
  await act('stays', 'createPost', 'text: "After the export", externalId: "newer"');
  const run = (args: object) => product.system.runOperation({ job: 'migrate', arguments: { ...args } }, quietOperation);
  const deletions = `${rows}.deletions`;
  expect(await run({ rows, deletions, compare: true })).toMatchObject({
    countsByCode: { extra: goes!.length + 1 },
    deletionCounts: { user: 3, channel: 2, post: 1, follow: 1, block: 1, membership: 2, like: 1, repost: 1, record: 1 },
    uncheckedTypes: [],
  });
  expect(await run({ rows: deletions, update: true })).toMatchObject({ rejected: [] });
  expect(await run({ rows, compare: true })).toMatchObject({
    unchanged: stays!.length,
    rejected: [{ code: 'extra', message: 'Only Starling has {"type":"post","id":"newer"}' }],
  });
});

test('a newer row changes the emoji of a like, unless its user has changed it in Starling', async () => {
  const like = (number: number, emoji?: string | null) => [{ type: 'like', user: 'e fan', post: 'e', updatedAt: day(number), emoji }];
  const shown = async () => (await find('e', 'reactions { emoji }')).reactions.map(({ emoji }: { emoji: string }) => emoji).join();
  await send([user('e'), user('e fan'), post('e', 'e', 1), ...like(2, '👍🏽')]);
  expect(await shown()).toBe('👍');
  for (const emoji of [undefined, '👍']) expect(await send(like(3, emoji), 'update')).toMatchObject({ unchanged: 1 });
  expect(await codes(like(4, '🐦'), 'compare')).toEqual(['different']);
  expect(await codes(like(4, '🐦'))).toEqual(['conflict']);
  expect(await send(like(4, '🐦'), 'update')).toMatchObject({ updated: 1 });
  expect(await shown()).toBe('❤️');
  await product.server.request('mutation { setReactionEmojis(emojis: ["🐦", "🎉"]) { __typename } }');
  await expect.poll(shown).toBe('🐦');
  expect(await send(like(5, null), 'update')).toMatchObject({ updated: 1 });
  expect(await shown()).toBe('❤️');
  await act('e fan', 'like', `id: "${(await find('e', 'id')).id}", emoji: "🎉"`);
  expect(await codes(like(6, '🐦'), 'update')).toEqual([kept]);
  expect(await shown()).toBe('🎉');
});

test('relations end and begin again, and an older row never overrides a newer one', async () => {
  const { base, relations, all } = relationsOf('r');
  const at = (number: number, isDeleted: boolean) => relations.map((row) => ({ ...row, updatedAt: day(number), deleted: isDeleted }));
  await send([...base, ...at(1, false)]);
  expect(await codes(at(2, true))).toEqual(all('conflict'));
  expect(await codes(at(2, true), 'compare')).toEqual(all('different'));
  expect(await send(at(2, true), 'update')).toMatchObject({ updated: relations.length, rejected: [] });
  expect(await find('r', 'likeCount repostCount author { followerCount }')).toEqual({
    likeCount: 0,
    repostCount: 0,
    author: { followerCount: 0 },
  });
  expect(await codes(at(1, false), 'update')).toEqual(all('outdated'));
  expect(await send(at(1, false))).toMatchObject({ created: 0 });
  expect(await codes(relations, 'compare')).toEqual(all('missing'));
  expect(await codes([...at(4, false), ...at(3, true)], 'update')).toEqual(all('outdated'));
  expect(await codes(relations, 'compare')).toEqual([]);
});

test('no row overrides what a user has undone, or has done again', async () => {
  const { base, relations, all } = relationsOf('k');
  await send([...base, ...relations]);
  const [{ id }, other, foe] = [await find('k', 'id'), await userId('k other'), await userId('k foe')];
  const clubs = [(await findChannel('k', 'id')).id, (await findChannel('k other', 'id')).id];
  const actions = [
    ['unfollow', 'follow', `handle: "${other}"`],
    ['unblock', 'block', `handle: "${foe}"`],
    ...clubs.map((club) => ['leaveChannel', 'joinChannel', `id: "${club}"`] as const),
    ['unlike', 'like', `id: "${id}"`],
    ['undoRepost', 'repost', `id: "${id}"`],
    ['extDelete', 'extCreate', `collection: "kudos", key: "${id}"`],
  ] as const;
  for (const [undo, , input] of actions) await act('k', undo, input);
  expect(await codes(relations, 'update')).toEqual(all(kept));
  expect(await send(relations)).toMatchObject({ unchanged: relations.length });
  for (const [, redo, input] of actions) await act('k', redo, input);
  const before = await logLength();
  // The follow and the first membership are now requests, which a row neither accepts nor ends.
  expect(await codes([relations[0]!, relations[2]!], 'update')).toEqual([kept, kept]);
  expect(
    await codes(
      relations.map((row) => deleted(row)),
      'update',
    ),
  ).toEqual(all(kept).slice(2));
  expect(await logLength()).toBe(before);
});

test('a follow returns after a block that rows began and ended', async () => {
  const [follows, block] = [
    [
      ['b1', 'b2'],
      ['b2', 'b1'],
    ].map(([follower, followee]) => ({ type: 'follow', follower, followee })),
    { type: 'block', blocker: 'b1', blocked: 'b2' },
  ];
  await send([user('b1'), user('b2'), ...follows]);
  expect(await send([block, ...follows])).toMatchObject({ created: 1, unchanged: 2 });
  expect(await codes([block, ...follows], 'compare')).toEqual(['missing', 'missing']);
  expect(await send([deleted(block), ...follows], 'update')).toMatchObject({ created: 2, updated: 1 });
  expect(await codes(follows, 'compare')).toEqual([]);
});

test.for(['OPEN', 'APPROVAL'])('roles in a channel of kind %s follow the rows, until a manager changes one', async (access) => {
  await send([user('boss'), user('m'), channel(access, access), member('boss', access, { role: 'MANAGER' })]);
  const { id } = await findChannel(access, 'id');
  for (const role of ['MEMBER', 'MANAGER', 'BANNED', 'MANAGER', 'MEMBER', 'BANNED', 'MEMBER', 'MANAGER']) {
    expect(await codes([member('m', access, { role })], 'update')).toEqual([]);
    expect(await as('m', `{ channel(id: "${id}") { viewerRole } }`)).toEqual({ channel: { viewerRole: role } });
  }
  for (const role of ['MEMBER', 'BANNED']) {
    await act('boss', 'setChannelRole', `id: "${id}", user: "${await userId('m')}", role: ${role}`);
    expect(await codes([member('m', access, { role: 'MANAGER' })], 'update')).toEqual([kept]);
  }
  await act('boss', 'updateChannel', `id: "${id}", name: "Ours"`);
  expect(await codes([channel(access, access, { description: 'New', posting: 'MANAGERS' })], 'update')).toEqual([kept]);
  expect(await codes([deleted(channel(access, access))], 'update')).toEqual([kept]);
  expect(await findChannel(access, 'name description posting')).toEqual({ name: 'Ours', description: 'New', posting: 'MANAGERS' });
});

test("an update is no edit, hides the earlier text, and leaves the author's edits alone", async () => {
  const version = (number: number) =>
    post('p', 'e', 1, { text: `v${number}`, topics: [`v:${number}`], mentions: number > 1 ? ['e2'] : [], updatedAt: day(number) });
  await send([user('e'), user('e2'), version(1)]);
  const last = limits.editsMax + 2;
  for (let number = 2; number <= last; number++) expect(await send([version(number)], 'update')).toMatchObject({ updated: 1 });
  expect(await codes([version(3)], 'update')).toEqual(['outdated']);
  expect(await codes([{ ...version(last), text: 'Private', createdAt: day(2) }], 'update')).toEqual(['conflict']);
  const { id, ...seen } = await find('p', 'id text topics editedAt edits { text }');
  expect(seen).toEqual({ text: `v${last}`, topics: [`v:${last}`], editedAt: null, edits: [] });
  expect(await as('e2', '{ unreadNotifications }')).toEqual({ unreadNotifications: 0 });

  await act('e', 'editPost', `id: "${id}", text: "Mine"`);
  for (const row of [version(99), deleted(version(99))]) expect(await codes([row], 'update')).toEqual([kept]);
  expect(await find('p', 'edits { text }')).toEqual({ edits: [{ text: 'Mine' }, { text: `v${last}` }] });
});

test('a corrected post keeps its audience', async () => {
  const rows = [post('in club', 'q', 1, { channel: 'q' }), post('for followers', 'q', 1)];
  await send([user('q', { locked: true }), channel('q', 'INVITATION'), ...rows]);
  expect(
    await send(
      rows.map((row) => ({ ...row, text: '#hushed' })),
      'update',
    ),
  ).toMatchObject({ updated: 2 });
  expect(await product.server.request('{ hashtagTimeline(tag: "hushed") { edges { cursor } } }')).toEqual({
    hashtagTimeline: { edges: [] },
  });
});

test('a profile is filled in after a login, except for the fields that the user has edited', async () => {
  const { externalId: id } = await product.customer({ name: 'Login', data: { from: 'login' } });
  const profile = async () => (await as(id, '{ viewer { name bio data createdAt } }')).viewer;
  const fields = { name: 'Row', bio: 'Cook', data: { a: 1, b: 2 }, createdAt: day(1) };
  await profile();
  expect(await codes([user(id, fields)])).toEqual(['conflict']);
  expect(await send([user(id, fields)], 'update')).toMatchObject({ updated: 1 });
  expect(await profile()).toEqual(fields);
  expect(await codes([user(id, { data: { b: 2, a: 1 } })], 'compare')).toEqual([]);

  await act(id, 'updateProfile', 'name: "Row", bio: "Mine"');
  const { rejected } = await send([user(id, { name: 'Later', bio: 'Later', data: null }), post('of editor', id, 1)], 'update');
  expect(rejected).toEqual([{ line: 1, code: kept, message: expect.stringContaining('in Starling: bio.') }]);
  expect(await profile()).toMatchObject({ name: 'Later', bio: 'Mine', data: null });
  expect(await codes([deleted(user(id)), post('after deletion', id, 1)], 'update')).toEqual([kept, 'user-rejected']);
});

test('a comparison writes nothing, and a misspelled option is refused', async () => {
  const { base, relations } = relationsOf('c');
  const text = ['users', 'posts', 'rows']
    .map((name) => `select md5(string_agg(t::text, '' order by key)) from starling.migrated_${name} t`)
    .join(' union all ');
  const snapshot = async () => [await logLength(), await product.system.node.readSide!.database.query({ text })];
  const before = await snapshot();
  const rows = [...base, ...relations];
  expect(await codes([...rows, deleted(post('c gone', 'c', 1))], 'compare=true')).toEqual(rows.map(() => 'missing'));
  for (const query of ['compre=true', 'compare=1', 'compare&update']) expect((await send(rows, query)).error.code).toBe('BAD_USER_INPUT');
  expect(await product.server.migrate([user('c')], { compare: true })).toEqual({ created: 0, unchanged: 0, rejected: 1 });
  expect(await snapshot()).toEqual(before);
});

test('nothing new inherits the audience of a post that the product has moved since', async () => {
  const version = (number: number, club: string) => post('moved', 'n', 1, { channel: club, updatedAt: day(number) });
  const reply = post('moved 1', 'n', 2, { inReplyTo: 'moved' });
  await send([user('n'), channel('n open', 'OPEN'), channel('n shut', 'APPROVAL'), version(1, 'n open'), reply]);
  const below = [{ ...reply, text: 'Secret' }, post('moved 2', 'n', 3, { inReplyTo: reply.id })];
  const held = below.map(() => 'audience-unclear');
  expect(await codes([version(2, 'n shut'), ...below], 'update')).toEqual(['conflict', ...held]);
  expect(await codes([version(1, 'n open'), ...below], 'update')).toEqual(['outdated', ...held]);
  expect(await codes([version(3, 'n open'), ...below], 'update')).toEqual([]);
  expect(await codes([deleted(version(4, 'n shut')), post('moved 3', 'n', 4, { inReplyTo: 'moved' })], 'update')).toEqual(held.slice(1));
});

test('an old row neither reopens a channel nor undoes a deletion without a time', async () => {
  const old = [channel('o', 'OPEN', { updatedAt: day(1) }), member('o', 'o', { updatedAt: day(1) })];
  await send([user('o'), ...old]);
  expect(await codes([channel('o', 'INVITATION', { updatedAt: day(2) }), deleted(member('o', 'o'))], 'update')).toEqual([]);
  expect(await codes([...old, post('o', 'o', 3, { channel: 'o' })], 'update')).toEqual(['outdated', 'outdated']);
  expect(await find('o', 'id')).toBeNull();
});

test('a member can have a row for each period, and cannot escape a ban by joining again', async () => {
  const rows = [
    user('j'),
    channel('j', 'OPEN'),
    deleted(member('j', 'j', { createdAt: day(1), updatedAt: day(2) })),
    member('j', 'j', { createdAt: day(2) }),
  ];
  for (const query of ['', 'compare', 'update']) expect(await codes(rows.toReversed(), query)).toEqual([]);
  for (const mutation of ['leaveChannel', 'joinChannel']) await act('j', mutation, `id: "${(await findChannel('j', 'id')).id}"`);
  expect(await send([member('j', 'j', { role: 'BANNED' })], 'update')).toMatchObject({ updated: 1 });
});

test('an older row does not release the posts that an invalid one holds back', async () => {
  const old = user('st', { updatedAt: day(1) });
  await send([old]);
  await send([user('st', { locked: 1, updatedAt: day(2) })], 'update');
  expect(await codes([old, post('st', 'st', 3)], 'update')).toEqual(['user-rejected']);
});

test("a row approves a user's first request to follow", async () => {
  await send([user('asked', { locked: true }), user('asks')]);
  await act('asks', 'follow', `handle: "${await userId('asked')}"`);
  expect(await send([{ type: 'follow', follower: 'asks', followee: 'asked' }])).toMatchObject({ created: 1 });
  expect(await as('asked', '{ viewer { followerCount } }')).toEqual({ viewer: { followerCount: 1 } });
});

test('private posts wait while someone follows their author without an approval', async () => {
  const [{ id, externalId: followee }, friend, stranger] = [await product.customer(), await product.customer(), await product.customer()];
  for (const { externalId } of [friend, stranger]) await act(externalId, 'follow', `handle: "${id}"`);
  const rows = [user(followee, { locked: true }), { type: 'follow', follower: friend.externalId, followee }, post('diary', followee, 1)];
  expect((await send(rows)).rejected).toMatchObject([{ code: 'audience-unclear', message: expect.stringContaining(stranger.externalId) }]);
  await act(followee, 'removeFollower', `handle: "${stranger.id}"`);
  expect(await send(rows)).toMatchObject({ created: 1, rejected: [] });
});

const createPost =
  'mutation ($id: ID!) { createPost(input: { text: "Both", externalId: $id }) { post { id externalId } userErrors { code } } }';

test('rows recognize, change, answer and delete a post that the product wrote to both systems', async () => {
  const [{ externalId: author, token }, other] = [await product.customer(), await product.customer()];
  await expect(gql(product.url, createPost, { id: 'both' }, token)).rejects.toThrow('server key');
  const created = await as(author, createPost, { id: 'both' });
  expect(created.createPost.post.externalId).toBe('both');
  expect(await as(author, createPost, { id: 'both' })).toEqual(created);
  const taken = { code: 'post-id-taken' };
  await expect(as(other.externalId, createPost, { id: 'both' })).rejects.toMatchObject(taken);
  const row = post('both', author, 1, { text: 'Both' });
  expect(await send([row, post('answer', author, 2, { inReplyTo: 'both' })])).toMatchObject({ created: 1, unchanged: 1 });
  expect(await product.server.migrate([{ ...row, text: 'New' }], { update: true })).toEqual({
    created: 0,
    updated: 1,
    unchanged: 0,
    rejected: 0,
  });
  expect(await find('both', 'text replyCount editedAt')).toEqual({ text: 'New', replyCount: 1, editedAt: null });
  expect(await send([deleted(row)], 'update')).toMatchObject({ updated: 1 });
  await expect(as(author, createPost, { id: 'both' })).rejects.toMatchObject(taken);
});

test('a post for both systems is held back like a row', async () => {
  await send([user('h1'), user('h2'), channel('h', 'OPEN'), member('h1', 'h')]);
  await send([channel('h', 'secret'), user('h2', { locked: 1 })], 'update');
  for (const [author, input] of [
    ['h1', `channel: "${(await findChannel('h', 'id')).id}"`],
    ['h2', ''],
  ] as const)
    await expect(act(author, 'createPost', `text: "Secret", externalId: "held", ${input}`)).rejects.toMatchObject({ code: 'post-held' });
});

test('concurrent requests and rows with one external id create one post', async () => {
  const { externalId: author } = await product.customer();
  const row = send([post('race', author, 1, { text: 'Both' })]);
  const results = await Promise.all(Array.from({ length: 25 }, () => as(author, createPost, { id: 'race' })));
  expect(await row).toMatchObject({ rejected: [] });
  const found = await find('race', 'id author { postCount }');
  expect([found.author.postCount, ...new Set(results.map((result) => result.createPost.post.id))]).toEqual([1, found.id]);
});

test('rows shut users out of a suspended channel, and after a demotion in Starling', async () => {
  const managers = ['host', 'demoted'].map((id, index) => member(id, 'shut', { role: 'MANAGER', createdAt: day(index + 1) }));
  const users = ['host', 'demoted', 'banned', 'late'].map((id) => user(id));
  await send([...users, channel('shut', 'APPROVAL'), ...managers, member('banned', 'shut'), post('shut', 'host', 3, { channel: 'shut' })]);
  const { id } = await findChannel('shut', 'id');
  await act('host', 'setChannelRole', `id: "${id}", user: "${await userId('demoted')}", role: MEMBER`);
  const suspend = (suspended: boolean) =>
    product.server.request(`mutation { suspendChannel(input: { id: "${id}", suspended: ${suspended} }) { position } }`);
  await suspend(true);
  expect(await codes([deleted(member('demoted', 'shut')), member('banned', 'shut', { role: 'BANNED' })], 'update')).toEqual([]);
  expect(await codes([member('late', 'shut')], 'update')).toEqual(['channel-suspended']);
  await suspend(false);
  expect(await codes([member('demoted', 'shut', { role: 'MANAGER' })], 'update')).toEqual([kept]);
  expect(await Promise.all(users.map((each) => find('shut', 'text', each.id)))).toEqual([{ text: 'shut' }, null, null, null]);
});

test('a bio that was cleared stays empty after an erasure', async () => {
  const rows = [user('shy', { bio: 'My address' }), user('plain', { bio: 'Second' })];
  await send([rows[0]!, user('plain', { bio: 'First' })]);
  await send(rows, 'update');
  await act('shy', 'updateProfile', 'bio: ""');
  await product.system.runOperation({ job: 'erase', arguments: { graceMs: 0 } }, quietOperation);
  expect(await send([rows[0]!, user('plain', { bio: 'Third' })], 'update')).toMatchObject({
    updated: 1,
    rejected: [{ line: 1, code: kept }],
  });
  expect(await as('shy', '{ viewer { bio } }')).toEqual({ viewer: { bio: '' } });
});
