import { expect, test, vi } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import type { Command } from '../../../../src/actors/decider.ts';
import type { UserId } from '../../../../src/events/ids.ts';
import { migrateRows } from '../../../../src/network/integration/migration/migrate.ts';
import { parseLines } from '../../../../src/network/integration/migration/rows/parse.ts';
import { verifySystem } from '../../../../src/operations/verify/verify-system.ts';
import { getEvents } from '../../../support/event-feed.ts';
import { subscribeLive } from '../../../support/live-entries.ts';
import { channel, day, deleted, member, migrationOf, post, user, valuesOf } from '../../../support/migration.ts';
import { quietOperation } from '../../../support/moderated-site.ts';
import { useProduct } from '../../../support/product.ts';
import { createUserToken } from '../../../support/server-api.ts';

const product = useProduct();
const { send, codes, as, act, find, userId, logLength } = migrationOf(product);
const soon = () => new Date(Date.now() + 1_000).toISOString();
const sendTo = async (id: string, command: Command) => product.system.services.commands.send((await userId(id)) as UserId, command);

/** Applies the rows, and checks that every kind of pass then agrees with them. */
async function agreeOn(rows: readonly object[], query = 'update'): Promise<void> {
  expect((await send(rows, query)).rejected).toEqual([]);
  const length = await logLength();
  for (const again of ['', 'update', 'compare']) expect(await send(rows, again)).toMatchObject({ unchanged: rows.length, rejected: [] });
  expect(await logLength()).toBe(length);
}

test.each(['', 'history'])('a post that arrives as removed reaches nobody, and returns at its place (%s)', async (query) => {
  const [ann, ben, id] = [`ann${query}`, `ben${query}`, `hidden${query}`];
  await send([user(ann), user(ben), { type: 'follow', follower: ben, followee: ann }]);
  const { token } = await createUserToken(product.url, ben);
  const subscription = { query: 'subscription { it: homeTimeline { node { text } } }' };
  const { entries } = subscribeLive(`${product.url.replace('http', 'ws')}/graphql`, 'it', subscription, token);
  const pushMarker = (text: string) =>
    vi.waitFor(async () => (await act(ann, 'createPost', `text: "${text}"`), expect(JSON.stringify(entries)).toContain(text)), 20_000);
  await pushMarker('Before');
  const notifications = await product.watchFeed();
  const row = post(id, ann, 2, { text: 'Pending' });
  const others = [
    post(`first${query}`, ann, 1),
    post(`third${query}`, ann, 3),
    post(`reply${query}`, ben, 4, { inReplyTo: id }),
    ...['like', 'repost'].map((type) => ({ type, user: ben, post: id, createdAt: day(5) })),
  ];
  await agreeOn([{ ...row, removed: true, removalReason: 'In review' }, ...others], query);
  await pushMarker('After');
  expect(JSON.stringify([entries, await as(ben, '{ homeTimeline { edges { node { text } } } }')])).not.toContain('Pending');
  expect([await find(id, 'text'), await find(`reply${query}`, 'inReplyTo { id }')]).toEqual([null, { inReplyTo: null }]);
  expect(valuesOf((await as(ann, '{ removedPosts { edges { node { text reason } } } }')).removedPosts)).toEqual(['Pending', 'In review']);
  expect(await getEvents(product.url, { types: 'post.created' })).toContainEqual(
    expect.objectContaining({ data: expect.objectContaining({ externalId: id, removed: true }) }),
  );

  const restored = { ...row, text: 'Approved', mentions: [ben], updatedAt: day(9) };
  expect([await codes([restored], 'compare'), await codes([restored])]).toEqual([['different'], ['conflict']]);
  await agreeOn([restored, ...others]);
  const { author, ...counts } = await find(id, 'likeCount replyCount repostCount author { posts(first: 100) { edges { node { text } } } }');
  expect(counts).toEqual({ likeCount: 1, replyCount: 1, repostCount: 1 });
  expect(valuesOf(author.posts).join()).toContain(`third${query},Approved,first${query}`);
  expect(await codes([{ ...row, removed: true }], 'update')).toEqual(['outdated']);
  expect(await notifications()).toEqual([]);
});

test('a row undoes neither what staff did, nor what a manager did after its date', async () => {
  const row = post('spam', 'cho', 1, { channel: 'club', updatedAt: day(2) });
  await send([user('cho'), user('dev'), channel('club', 'OPEN'), member('dev', 'club', { role: 'MANAGER' }), row]);
  const { id } = await find('spam', 'id');
  for (const removed of [true, false]) await agreeOn([{ ...row, removed, locked: true }]);
  expect((await as('cho', '{ notifications { edges { cursor } } }')).notifications.edges).toEqual([]);

  const expectKept = async (more: object) => expect(await codes([{ ...row, ...more }], 'update')).toEqual(['changed-in-starling']);
  await act('dev', 'lockThread', `id: "${id}" locked: false`);
  await expectKept({ locked: true });
  for (const mutation of ['removePost', 'restorePost']) await act('dev', mutation, `id: "${id}"`);
  await expectKept({ removed: true });
  await act('dev', 'removePost', `id: "${id}"`);
  await expectKept({ removed: false });
  await agreeOn([{ ...row, removed: true }]);
  await expectKept({ updatedAt: soon() });
  expect(await codes([row], 'compare')).toEqual(['missing']);
  await agreeOn([{ ...row, removed: false, locked: true, updatedAt: soon() }]);

  await sendTo('cho', { type: 'LockThread', threadId: id, authority: 'STAFF', locked: true });
  await expectKept({ locked: false, updatedAt: soon() });
  await sendTo('cho', { type: 'RemovePost', postId: id, authority: 'STAFF', byOperator: true });
  await expectKept({ removed: false, updatedAt: soon() });
  expect(await find('spam', 'id')).toBeNull();
});

test("a later row takes a manager's removal over, so that the manager cannot restore the post", async () => {
  const row = post('hidden twice', 'yan', 1, { channel: 'guild' });
  await send([user('yan'), user('zed'), channel('guild', 'OPEN'), member('zed', 'guild', { role: 'MANAGER' }), row]);
  const { id } = await find('hidden twice', 'id');
  await act('zed', 'removePost', `id: "${id}"`);
  await agreeOn([{ ...row, removed: true, removalReason: 'Legal', updatedAt: soon() }]);
  await expect(act('zed', 'restorePost', `id: "${id}"`)).rejects.toMatchObject({ code: 'removed-by-staff' });
  expect((await as('yan', `{ removedPost(id: "${id}") { reason } }`)).removedPost).toEqual({ reason: 'Legal' });
});

test('a removal ends with its 30 days or a permanent deletion, and its own row still agrees', async () => {
  const row = post('late', 'eve', 1);
  await send([user('eve'), { ...row, removed: true }, row]);
  const { services } = product.system;
  const clock = Object.assign(Object.create(services.clock), { now: () => Date.now() + limits.removalUndoMs });
  const { rows } = parseLines([JSON.stringify(row)], 1, Date.now());
  const { rejected } = await migrateRows({ services: { ...services, clock }, mode: 'update', asHistory: false }, rows);
  expect(rejected).toMatchObject([{ code: 'post-deleted' }]);

  expect(await codes([deleted(row, { permanent: true })], 'compare')).toEqual(['different']);
  await agreeOn([deleted(row, { permanent: true })]);
  await agreeOn([{ ...row, removed: true }, post('below late', 'eve', 2, { inReplyTo: 'late' })]);
  expect([await codes([row], 'update'), await codes([row], 'compare')]).toEqual([['post-deleted'], ['missing']]);
});

test('a row with a wider audience removes its post, but does not restore it', async () => {
  const row = post('narrowed', 'fay', 1, { visibility: 'UNLISTED' });
  await send([user('fay'), row]);
  for (const removed of [true, false]) {
    expect(await codes([{ ...row, visibility: 'PUBLIC', removed }], 'update')).toEqual(['conflict']);
    expect(await find('narrowed', 'id')).toBeNull();
  }
});

test('rows carry reply controls, locks, sensitive, editedAt and bot, and a row without them keeps them', async () => {
  const rowsWith = (ofUser: object, ofPost: object) => [
    user('gus', ofUser),
    user('hal'),
    post('rules', 'gus', 1, ofPost),
    post('below rules', 'hal', 2, { inReplyTo: 'rules', locked: false, whoMayAnswer: 'EVERYBODY' }),
  ];
  const read = () => find('rules', 'whoMayAnswer locked: threadLocked sensitive editedAt author { bot } linesBelow { hidden }');
  const first = { whoMayAnswer: 'NOBODY', locked: true, sensitive: true, editedAt: day(3) };
  await agreeOn(rowsWith({ bot: true }, first), '');
  for (const text of ['rules', 'Corrected']) {
    await agreeOn(rowsWith({}, { text }));
    expect(await read()).toEqual({ ...first, author: { bot: true }, linesBelow: [{ hidden: false }] });
  }

  const second = { whoMayAnswer: 'FOLLOWED', locked: false, sensitive: false, editedAt: day(4) };
  expect((await send(rowsWith({ bot: false }, second), 'compare')).rejected).toMatchObject([
    { message: expect.stringContaining('differs in bot.') },
    { message: expect.stringContaining('differs in locked, text, sensitive, editedAt, whoMayAnswer.') },
  ]);
  await agreeOn(rowsWith({ bot: false }, second));
  expect(await read()).toMatchObject({ ...second, author: { bot: false } });
  await agreeOn(rowsWith({}, { whoMayAnswer: 'EVERYBODY' }));

  await act('gus', 'setWhoMayAnswer', `id: "${(await find('rules', 'id')).id}" whoMayAnswer: MENTIONED`);
  await act('gus', 'updateProfile', 'bot: true');
  expect(await codes(rowsWith({ bot: false }, second), 'update')).toEqual(['changed-in-starling', 'changed-in-starling']);
  await agreeOn([deleted(post('rules', 'gus', 1))]);
});

test.each([
  { removed: 'yes' },
  { removalReason: 'Spam' },
  { editedAt: '2999-01-01' },
  { whoMayAnswer: 'FRIENDS' },
  { inReplyTo: 'rules', locked: true },
  { inReplyTo: 'rules', whoMayAnswer: 'NOBODY' },
])('a post with %j is invalid', async (more) => expect(await codes([post('invalid', 'gus', 1, more)])).toEqual(['row-invalid']));

test('the tables equal those of a replay', async () => {
  const { log, readSide } = product.system.node;
  const { faults } = await verifySystem({ log, database: readSide!.database }, { sample: { users: 10, seed: 1 } }, quietOperation);
  expect(faults.filter(({ count }) => count > 0)).toEqual([]);
});
