import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { MigrationRow } from '../../../../client/src/index.ts';
import type { Command } from '../../../../src/actors/decider.ts';
import { newCommandId, type UserId, userIdOf } from '../../../../src/events/ids.ts';
import { limits } from '../../../../src/config/limits.ts';
import { codeBlocksOf } from '../../../support/code-blocks.ts';
import { gql } from '../../../support/graphql-client.ts';
import { quietOperation } from '../../../support/moderated-site.ts';
import { toJsonLines, useProduct } from '../../../support/product.ts';
import { migrationOf, post, user } from '../../../support/migration.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';

const product = useProduct({ rates: 'on' });
const { send, as, find, logLength } = migrationOf(product);
const logIn = (externalId: string) =>
  product.server.request('mutation ($externalId: ID!) { ensureUser(input: { externalId: $externalId }) { __typename } }', { externalId });

test("the manual's rows arrive with their ids, dates and data, and a second run changes nothing", { tags: 'journey' }, async () => {
  const rows = codeBlocksOf(await readFile(new URL('../../../../docs/building/migration-rows.md', import.meta.url), 'utf8'))[0]!.code;
  expect(await send(rows)).toMatchObject({ created: 6, unchanged: 0, rejected: [] });
  expect(
    await find(
      'review-7',
      'externalId text data createdAt editedAt likeCount author { name data createdAt followerCount } replies { edges { node { externalId } } }',
    ),
  ).toEqual({
    externalId: 'review-7',
    text: 'A fine book.',
    data: { stars: 4 },
    createdAt: '2019-03-04T10:00:00.000Z',
    editedAt: null,
    likeCount: 1,
    author: { name: 'José', data: { username: 'josé' }, createdAt: '2019-03-01T09:00:00.000Z', followerCount: 1 },
    replies: { edges: [{ node: { externalId: 'comment-1' } }] },
  });
  const times = `select (select min(followed_at) from ${live}.follows)::float8 as follow, (select min(reacted_at) from ${live}.likes)::float8 as like`;
  expect(await product.system.node.readSide!.database.query({ text: times })).toEqual([
    { follow: Date.parse('2019-03-02T18:20:00Z'), like: Date.parse('2019-03-04T11:29:00Z') },
  ]);
  expect(await gql(product.url, 'query ($id: ID!) { post(id: $id) { externalId } }', await find('review-7', 'id'))).toEqual({
    post: { externalId: null },
  });

  const before = await logLength();
  expect(await send(`\uFEFF${rows.replaceAll('\n', '\r\n')}`)).toMatchObject({ created: 0, unchanged: 6, rejected: [] });
  expect(await logLength()).toBe(before);
});

test('nobody is notified, even of a post from a minute ago, which keeps its time', async () => {
  const [fan, author] = [await product.customer(), await product.customer()];
  await fan.act('follow', `handle: "${author.id}"`);
  await fan.act('setFollowOptions', `handle: "${author.id}", notify: true`);
  const readFeed = await product.watchFeed();
  const createdAt = new Date(Date.now() - 60_000).toISOString();
  const rows = [
    post('recent', author.externalId, 0, { createdAt }),
    post('of fan', fan.externalId, 0, { createdAt }),
    post('mention', author.externalId, 0, { createdAt, mentions: [fan.externalId] }),
    post('reply', author.externalId, 0, { createdAt, inReplyTo: 'of fan' }),
    { type: 'like', user: author.externalId, post: 'of fan' },
    { type: 'follow', follower: author.externalId, followee: fan.externalId },
  ];
  expect(await send(rows)).toMatchObject({ created: 6 });
  expect(await readFeed()).toEqual([]);
  const seen = await fan.viaServer.request('{ unreadNotifications homeTimeline { edges { node { createdAt } } } }');
  expect(seen).toEqual({ unreadNotifications: 0, homeTimeline: { edges: Array.from({ length: 4 }, () => ({ node: { createdAt } })) } });
  expect(await find('mention', 'mentions { id }')).toEqual({ mentions: [{ id: fan.id }] });
});

test('a request may have its rows in any order, and timelines follow the dates', async () => {
  const long = 'x'.repeat(20_000);
  const rows = [
    { type: 'like', user: 'o1', post: 'early reply' },
    post('third', 'o1', 30, { text: long }),
    post('early reply', 'o2', 19, { inReplyTo: 'second' }),
    post('second', 'o2', 20),
    post('first', 'o1', 10),
    { type: 'follow', follower: 'o1', followee: 'o2' },
    user('o1'),
    user('o2'),
  ];
  expect(await send(rows)).toMatchObject({ created: 8, rejected: [] });
  const { homeTimeline } = await as('o1', '{ homeTimeline { edges { node { text } } } }');
  expect(homeTimeline.edges.map(({ node }: { node: { text: string } }) => node.text)).toEqual([long, 'early reply', 'second', 'first']);
});

test('each bad row gets its own result, and the others are written', async () => {
  await send([user('b1', { handle: 'taken', name: 'One' }), post('kept', 'b1', 1)]);
  const result = await send([
    post('orphan', 'b1', 2, { inReplyTo: 'later' }),
    '{"type": "post", "id": "bro',
    post('kept', 'b1', 2, { text: 'other' }),
    post('twice', 'b1', 3),
    post('twice', 'b1', 3, { data: { stars: 1 } }),
    post('twice', 'b1', 3),
    user('b1', { name: 'Two', locked: true }),
    user('b2', { handle: 'taken' }),
    post('nobody', 'b2', 4),
    { type: 'like', user: 'b1', post: 'orphan' },
  ]);
  const rejected = (line: number, code: string, text: string) => ({ line, code, message: expect.stringContaining(text) });
  expect(result).toMatchObject({
    created: 1,
    unchanged: 1,
    rejected: [
      rejected(1, 'post-not-found', '"later"'),
      rejected(2, 'row-invalid', 'JSON'),
      rejected(3, 'conflict', 'createdAt, text'),
      rejected(5, 'conflict', 'data'),
      rejected(7, 'conflict', 'differs in name.'),
      rejected(8, 'handle-taken', '"taken"'),
      rejected(9, 'user-not-found', '"b2"'),
      rejected(10, 'post-not-found', '"orphan"'),
    ],
  });
  expect(await find('kept', 'text', 'b1')).toEqual({ text: 'kept' });
  expect(await send([post('orphan', 'b1', 2, { inReplyTo: 'later' }), post('later', 'b1', 1)])).toMatchObject({ created: 2 });
});

test('a private account stays private, and keeps its followers', async () => {
  const stranger = await product.customer({ handle: 'ann' });
  const follow = { type: 'follow', follower: 'p2', followee: 'p1' };
  const secret = post('secret', 'p1', 1, { text: 'For @ann.smith' });
  await send([user('p1', { locked: true }), user('p2'), follow, secret, post('answer', 'p2', 2, { inReplyTo: 'secret' })]);
  const read = (id: string, externalId: string) => as(id, `{ it: postByExternalId(externalId: "${externalId}") { visibility } }`);
  expect(await read('p2', 'secret')).toEqual({ it: { visibility: 'FOLLOWERS' } });
  expect(await read('p1', 'answer')).toEqual({ it: { visibility: 'FOLLOWERS' } });
  expect(await read(stranger.externalId, 'secret')).toEqual({ it: null });
  expect(await as('p1', '{ unreadNotifications }')).toEqual({ unreadNotifications: 0 });

  // A request that the user makes after being removed is not the migration's to accept.
  const [one, two] = await Promise.all(['p1', 'p2'].map(async (id) => (await as(id, '{ viewer { id } }')).viewer.id));
  await as('p1', `mutation { removeFollower(input: { handle: "${two}" }) { position } }`);
  await as('p2', `mutation { follow(input: { handle: "${one}" }) { position } }`);
  expect(await send([follow])).toMatchObject({ unchanged: 1 });
  expect(await read('p2', 'secret')).toEqual({ it: null });
});

test('a row makes an existing account private before its posts arrive, but only once', async () => {
  const early = await product.customer();
  const row = user(early.externalId, { locked: true });
  expect(await send([row, post('of early', early.externalId, 1)])).toMatchObject({ created: 2, rejected: [] });
  expect(await find('of early', 'id')).toBeNull();
  await early.act('unlockAccount', 'commandId: "1"');
  expect(await send([row])).toMatchObject({ rejected: [{ code: 'conflict' }] });
  expect(await early.viaServer.request('{ viewer { locked } }')).toEqual({ viewer: { locked: false } });
  expect(await send([post('also of early', early.externalId, 2)])).toMatchObject({ created: 1 });
  expect(await find('also of early', 'id'), 'it was private in the product').toBeNull();
});

test.for([
  ['a wrong value', (id: string) => user(id, { locked: 1 })],
  ['a wrong type', (id: string) => ({ type: 'User', id, locked: true })],
  ['damaged JSON', (id: string) => `{"type": "user", "id": "${id}", "bio": "say "hi"", "locked": true}`],
] as const)("a user's row with %s holds back their posts, also in later requests, until it is corrected", async ([name, toRow]) => {
  const { externalId } = await product.customer();
  const posts = [post(name, externalId, 1), post(`${name} 2`, externalId, 2, { visibility: 'FOLLOWERS' })];
  const held = { code: 'user-rejected' };
  expect(await send([posts[0]!, toRow(externalId)])).toMatchObject({ created: 0, rejected: [held, { code: 'row-invalid' }] });
  expect(await send(posts)).toMatchObject({ created: 0, rejected: [held, held] });
  expect(await send([...posts, user(externalId, { locked: true })])).toMatchObject({ created: 3, rejected: [] });
  expect(await find(name, 'id')).toBeNull();
});

test("a line that may be anyone's row holds back the posts of users who have none", async () => {
  const { externalId } = await product.customer();
  const result = await send(['{"type": "user", "i', post('of unknown', externalId, 1), user('known'), post('of known', 'known', 1)]);
  expect(result).toMatchObject({ created: 2, rejected: [{ code: 'row-invalid' }, { line: 2, code: 'user-rejected' }] });
});

test('a rejected row counts even if the user logs in only afterwards', async () => {
  await send([user('first', { handle: 'wanted' })]);
  expect(await send([user('second', { handle: 'wanted', locked: true })])).toMatchObject({ rejected: [{ code: 'handle-taken' }] });
  await logIn('second');
  expect(await send([post('of second', 'second', 1)])).toMatchObject({ rejected: [{ code: 'user-rejected' }] });
});

test("a private user's row makes the posts private that came first, even without an update", async () => {
  const { externalId } = await product.customer();
  await send([post('too soon', externalId, 1)]);
  expect(await send([user(externalId, { locked: true })])).toMatchObject({ rejected: [] });
  expect([await find('too soon', 'id'), await find('too soon', 'visibility', externalId)]).toEqual([null, { visibility: 'FOLLOWERS' }]);
});

test('the client sends users first, and holds back posts for the rows that the server cannot attribute', async () => {
  const [late, large, nameless] = [await product.customer(), await product.customer(), await product.customer()];
  const filler = Array.from({ length: limits.migrationRowsMax }, () => post('filler', 'nobody', 1));
  async function run(...rows: object[]) {
    const codes = new Map<unknown, string>();
    await product.server.migrate((rows as MigrationRow[]).values(), {
      onRejected: (row, { code }) => codes.set('id' in row && row.id, code),
    });
    return codes;
  }
  const tooLarge = user(large.externalId, { locked: true, bio: 'x'.repeat(limits.migrationBytesMax) });
  const posts = [post('of late', late.externalId, 1), post('of large', large.externalId, 1)];
  const codes = await run(...posts, ...filler, user(late.externalId, { locked: true }), tooLarge);
  expect([codes.get('of late'), codes.get('of large')]).toEqual([undefined, 'user-rejected']);
  expect(await find('of late', 'id')).toBeNull();
  expect((await run(posts[1]!)).get('of large'), 'in a later migration').toBe('user-rejected');
  const withoutId = { type: 'user', user_id: nameless.externalId, locked: true };
  expect((await run(withoutId, ...filler, post('of nameless', nameless.externalId, 1))).get('of nameless')).toBe('user-rejected');
});

test('the client reports a row that fits in no request, and accepts a bigint as an id', async () => {
  const rejected: string[] = [];
  const rows: MigrationRow[] = [post('huge', 'x', 1, { text: 'x'.repeat(limits.migrationBytesMax) }), { type: 'user', id: 2n ** 60n }];
  expect(await product.server.migrate(rows, { onRejected: (_, { code }) => rejected.push(code) })).toEqual({
    created: 1,
    unchanged: 0,
    rejected: 1,
  });
  expect(rejected).toEqual(['row-invalid']);
  expect(await as('1152921504606846976', '{ viewer { postCount } }')).toEqual({ viewer: { postCount: 0 } });
});

test('running it again revives nothing that was undone or deleted, also after an erasure', async () => {
  const rows = [
    user('u1'),
    user('u2'),
    user('u3'),
    post('stays', 'u1', 1),
    post('goes', 'u1', 2),
    post('of u3', 'u3', 3),
    { type: 'like', user: 'u2', post: 'stays' },
    { type: 'follow', follower: 'u2', followee: 'u1' },
  ];
  await send(rows);
  const [{ id, author }, goes] = [await find('stays', 'id author { id }'), await find('goes', 'id')];
  await as('u2', `mutation { unlike(input: { id: "${id}" }) { position } unfollow(input: { handle: "${author.id}" }) { position } }`);
  await as('u1', `mutation { deletePost(input: { id: "${goes.id}" }) { position } }`);
  await product.server.request('mutation { deleteUser(input: { externalId: "u3" }) { __typename } }');
  await product.system.runOperation({ job: 'erase', arguments: { graceMs: 0 } }, quietOperation);
  // The only new commit is the hold for the rejected user.
  const before = (await logLength()) + 1;
  expect(await send(rows)).toMatchObject({ created: 0, unchanged: 6, rejected: [{ code: 'account-deleted' }, { code: 'user-not-found' }] });
  expect(await logLength()).toBe(before);
  expect(await find('goes', 'id')).toBeNull();

  const changed = [post('goes', 'u1', 5), post('goes', 'u2', 2), post('of u3', 'u1', 3), user('u3', { handle: 'another' })];
  for (const row of changed) expect(await send([row])).toMatchObject({ created: 0 });
  expect(await logLength()).toBe(before);
});

test('a follow row does not undo a removal or a lifted block, even if the log lacks the follow, as after a recovery', async () => {
  await send([user('star', { locked: true }), ...['removed', 'blocked', 'blocker', 'welcome'].map((id) => user(id))]);
  const { commands, log, random } = product.system.node;
  const [star, removed, blocked, blocker] = await Promise.all(
    ['star', 'removed', 'blocked', 'blocker'].map(async (id) =>
      userIdOf((await as(id, '{ viewer { handle } }')).viewer.handle, log.namespace),
    ),
  );
  const act = (userId: UserId, command: Command) =>
    commands.sendAll(userId, [{ commandId: newCommandId(random), clientChose: false, command }]);
  await act(star!, { type: 'RemoveFollower', followerId: removed! });
  for (const type of ['BlockUser', 'UnblockUser'] as const) {
    await act(star!, { type, otherId: blocked! });
    await act(blocker!, { type, otherId: star! });
  }
  const follows = ['removed', 'blocked', 'blocker', 'welcome'].map((follower) => ({ type: 'follow', follower, followee: 'star' }));
  expect(await send(follows)).toMatchObject({ created: 1, unchanged: 3, rejected: [] });
  expect(await as('star', '{ viewer { followerCount } }')).toEqual({ viewer: { followerCount: 1 } });
});

test('a deleted account that had logged in first does not return, and neither do its rows after a new sign-up', async () => {
  const { externalId } = await product.customer();
  const rows = [user(externalId), user('r1'), post('of former', externalId, 1), { type: 'follow', follower: 'r1', followee: externalId }];
  await send(rows);
  await product.server.request('mutation ($externalId: ID!) { deleteUser(input: { externalId: $externalId }) { __typename } }', {
    externalId,
  });
  const deleted = { code: 'account-deleted' };
  expect(await send(rows)).toMatchObject({ created: 0, rejected: [deleted, {}, {}] });
  await logIn(externalId);
  const recent = post('of returned', externalId, 0, { createdAt: new Date(Date.now() + 1_000).toISOString() });
  expect(await send([...rows, recent])).toMatchObject({ created: 1, rejected: [deleted, deleted] });
});

test('concurrent runs of the client write each row once, beyond the size of a request and the rate limits', async () => {
  const size = limits.migrationRowsMax + 50;
  const chain = Array.from({ length: size }, (_, index) =>
    post(`c${index}`, 'c', 1, index % 100 === 1 ? { inReplyTo: `c${index - 1}` } : {}),
  );
  const rows: MigrationRow[] = [user('c'), ...chain, post('lost', 'nobody', 1)];
  const rejected: unknown[] = [];
  const run = () => product.server.migrate(rows, { onRejected: (row, { code }) => rejected.push([row, code]) });
  const [first, second] = await Promise.all([run(), run()]);
  expect(first.created + second.created).toBe(size + 1);
  expect(rejected).toEqual([0, 1].map(() => [rows.at(-1), 'user-not-found']));
  expect(await as('c', '{ viewer { postCount } }')).toEqual({ viewer: { postCount: size } });
});

test('a request needs the server key, and has limits', async () => {
  const { token } = await product.customer();
  expect((await send([user('k')], '', token)).error.code).toBe('FORBIDDEN');
  expect((await send(Array.from({ length: 1_001 }, () => user('k')))).error.message).toContain('at most 1000 rows');
  expect((await send(' '.repeat(limits.migrationBytesMax + 1))).error.message).toContain('at most 1048576 bytes');
  expect(await product.server.request('{ userByExternalId(externalId: "k") { id } }')).toEqual({ userByExternalId: null });
});

test('a file is checked as a whole, and may have a reply long before its parent', async () => {
  const folder = await tempDir('rows');
  const [path, report] = [join(folder, 'rows.jsonl'), join(folder, 'report.csv')];
  const filler = Array.from({ length: limits.migrationRowsMax }, (_, index) => post(`f${index}`, 'f', 5));
  const rows = [
    { type: 'like', user: 'f', post: 'child' },
    post('child', 'f', 1, { inReplyTo: 'parent' }),
    post('stray', 'f', 1, { inReplyTo: 'gone' }),
    ...filler,
    post('parent', 'f', 9),
    user('f'),
  ];
  const run = () => product.system.runOperation({ job: 'migrate', arguments: { rows: path, report } }, quietOperation);
  const before = await logLength();
  await writeFile(path, toJsonLines([...rows, '{"type": "user"}']));
  await expect(run()).rejects.toThrow('line 1006: "id" is missing.');
  expect(await logLength()).toBe(before);

  await writeFile(path, toJsonLines(rows));
  expect(await run()).toMatchObject({
    created: rows.length - 1,
    unchanged: 0,
    rejectedCount: 1,
    rejected: [{ line: 3, code: 'post-not-found' }],
  });
  expect(await readFile(report, 'utf8')).toContain('"post-not-found","1","line 3:');
  expect(await find('child', 'likeCount inReplyTo { externalId }')).toEqual({ likeCount: 1, inReplyTo: { externalId: 'parent' } });
});
