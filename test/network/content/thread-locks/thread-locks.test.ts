import { expect, test } from 'vitest';
import { Publisher } from '../../../../src/network/content/scheduled-posts/publisher.ts';
import { gql } from '../../../support/graphql-client.ts';
import { password } from '../../../support/lived-in/people.ts';
import { subscribeLive } from '../../../support/live-entries.ts';
import type { Member } from '../../../support/moderated-site.ts';
import { serverKey } from '../../../support/server-api.ts';
import { useClubSite } from '../channels/club-site.ts';

type Post = { readonly id: string };

const { site, join, openClub } = useClubSite({ serverKeys: serverKey });
const lock = (user: Member, { id }: Post, more = '') => user.act('lockThread', `id: "${id}" ${more}`);
const unlock = (user: Member, post: Post) => lock(user, post, 'locked: false');
const reply = (user: Member, { id }: Post) => user.act('createPost', `text: "More" inReplyTo: "${id}"`);
const read = async (user: Member, { id }: Post, fields: string) => (await user.ask(`{ post(id: "${id}") { ${fields} } }`)).post;

async function lockAsServer({ id }: Post, locked: boolean): Promise<string> {
  const document = `mutation { lockThread(input: { id: "${id}", locked: ${locked} }) { userErrors { code } } }`;
  return (await gql(site.system.urls[0], document, {}, serverKey)).lockThread.userErrors[0]?.code ?? 'ok';
}

async function request(token: string, path: string, form?: Record<string, string>) {
  const headers = { authorization: `Bearer ${token}` };
  const response = await fetch(`${site.system.urls[0]}/${path}`, {
    headers,
    ...(form && { method: 'POST', body: new URLSearchParams(form) }),
  });
  return { status: response.status, body: JSON.parse(await response.text()) };
}

test('a manager locks a thread, and its author’s rule returns after unlocking', { tags: 'journey' }, async () => {
  const { manager, ann, ben, outsider, post } = await openClub('APPROVAL');
  const first = await post(ann, 'Heated');
  const earlier = await ben.post('Earlier', { inReplyTo: first.id });
  expect([await lock(outsider, first), await lock(site.mod, first), await lock(ann, first), await lock(manager, earlier)]).toEqual([
    'post-not-found',
    'post-not-found',
    'cannot-lock-thread',
    'ok',
  ]);
  for (const rule of ['EVERYBODY', 'NOBODY']) {
    await ann.act('setWhoMayAnswer', `id: "${first.id}" whoMayAnswer: ${rule}`);
    for (const user of [ann, ben]) expect(await reply(user, earlier)).toBe('thread-locked');
  }
  expect(await read(ann, first, 'threadLocked viewerMayAnswer viewerCanLockThread linesBelow { hidden }')).toEqual({
    threadLocked: true,
    viewerMayAnswer: false,
    viewerCanLockThread: false,
    linesBelow: [{ hidden: false }],
  });
  expect([await unlock(ann, first), await unlock(manager, first)]).toEqual(['cannot-lock-thread', 'ok']);
  expect([await reply(ann, first), await reply(ben, first)]).toEqual(['ok', 'answers-closed']);
});

test('only those who can lift a lock can reply under it, and feeds see the lock', async () => {
  const { manager, ann, ben, setRole, post } = await openClub('OPEN');
  await setRole(ann, 'MANAGER');
  const first = await post(ann, 'Mine');
  await lock(manager, first);
  const outcomeFor = async (user: Member) => [(await read(user, first, 'viewerMayAnswer')).viewerMayAnswer, await reply(user, first)];
  const refused = [false, 'thread-locked'];
  expect([await outcomeFor(manager), await outcomeFor(ann), await outcomeFor(ben)]).toEqual([[true, 'ok'], refused, refused]);
  expect(await read(ben, first, 'threadActivity { isLocked }')).toEqual({ threadActivity: { isLocked: true } });
  await lockAsServer(first, true);
  expect(await outcomeFor(manager)).toEqual(refused);
});

test('nobody lifts the lock of a higher authority, and only staff are in the moderation log', async () => {
  const { manager, ann, post } = await openClub('OPEN');
  const first = await post(ann, 'Heated');
  await lock(manager, first);
  expect([await lockAsServer(first, true), await unlock(manager, first)]).toEqual(['ok', 'locked-by-staff']);
  for (const user of [site.mod, site.mod2, manager]) expect(await lock(user, first)).toBe('ok');
  expect([await unlock(manager, first), await lockAsServer(first, false)]).toEqual(['locked-by-staff', 'locked-by-staff']);
  expect(await read(manager, first, 'viewerCanLockThread')).toEqual({ viewerCanLockThread: false });
  expect([await unlock(site.mod2, first), await reply(ann, first)]).toEqual(['ok', 'ok']);
  expect((await site.root.ask('{ moderation { record(first: 3) { kind by post { text } } } }')).moderation.record).toMatchObject([
    { kind: 'THREAD_UNLOCKED', by: 'mod2' },
    { kind: 'THREAD_LOCKED', by: 'mod', post: { text: 'Heated' } },
    { kind: 'ROLE_GIVEN' },
  ]);
});

test('the moderation log does not show a private post to other staff', async () => {
  const ann = await join();
  expect(await lock(site.mod, await ann.post('Only for @mod', { visibility: 'FOLLOWERS' }))).toBe('ok');
  expect((await site.mod2.ask('{ moderation { record(first: 1) { kind post { text } } } }')).moderation.record).toEqual([
    { kind: 'THREAD_LOCKED', post: null },
  ]);
});

test('neither a block nor the deletion of the first post or its author gets around a lock', async () => {
  const [ann, ben] = [await join(), await join()];
  const first = await ann.post('Heated');
  const second = await ben.post('Earlier', { inReplyTo: first.id });
  await ann.act('block', 'handle: "mod"');
  expect(await lock(site.mod, first)).toBe('ok');
  expect([await ann.act('deletePost', `id: "${first.id}"`), await reply(ann, second)]).toEqual(['ok', 'thread-locked']);
  expect([await ann.act('deleteAccount', `password: "${password}"`), await reply(ben, second)]).toEqual(['ok', 'thread-locked']);
  expect([await unlock(site.mod, second), await reply(ben, second)]).toEqual(['ok', 'ok']);
});

test('a lock holds in the REST API, in the Mastodon API and for a scheduled reply', async () => {
  const ann = await join();
  const first = await ann.post('Heated');
  const at = new Date(Date.now() + 3_600_000);
  const { viewer } = await ann.ask('{ viewer { id } }');
  await ann.ask(
    `mutation { schedulePost(input: { text: "Later", inReplyTo: "${first.id}" }, scheduledAt: "${at.toISOString()}") { position } }`,
  );
  await lockAsServer(first, true);
  expect(await request(ann.token, `rest/tweet/${viewer.id}`, { tweet: 'More', in_reply_to: first.id })).toMatchObject({
    status: 403,
    body: { code: 'thread-locked' },
  });
  const [status] = (await request(ann.token, 'api/v1/timelines/home')).body;
  expect(await request(ann.token, 'api/v1/statuses', { status: 'More', in_reply_to_id: status.id })).toMatchObject({
    status: 403,
    body: { error: 'This thread is locked, so you cannot reply.' },
  });
  const publisher = new Publisher(site.system.services);
  while ((await publisher.publishDue(at.getTime())) === 0);
  await site.system.caughtUp();
  expect((await ann.ask('{ scheduledPosts { failure { code } } }')).scheduledPosts).toEqual([{ failure: { code: 'thread-locked' } }]);
});

test('open screens and the event feed learn of each change, and a retry does not lock again', async () => {
  const { id: channelId, manager, ann, post } = await openClub('APPROVAL');
  const [first, outside] = [await post(ann, 'Heated'), await ann.post('Outside')];
  const query = `subscription { it: threadChanges(id: "${first.id}") { line { id } } }`;
  const { entries } = subscribeLive(`${site.system.urls[0].replace('http', 'ws')}/graphql`, 'it', { query }, ann.token);
  await expect.poll(() => entries).toHaveLength(1);
  for (const key of ['one', 'two']) await lock(manager, first, `commandId: "${key}"`);
  await unlock(manager, first);
  for (const key of ['one', 'two']) expect(await lock(manager, first, `commandId: "${key}"`)).toBe('ok');
  await lockAsServer(outside, true);
  await expect.poll(() => entries).toHaveLength(3);
  expect((await request(serverKey, 'events?types=thread.locked,thread.unlocked')).body.events.slice(-3)).toMatchObject([
    { type: 'thread.locked', data: { threadId: first.id, channelId } },
    { type: 'thread.unlocked', data: { threadId: first.id, channelId } },
    { type: 'thread.locked', data: { threadId: outside.id, channelId: null } },
  ]);
});

test.for(['moderator', 'manager'])('a %s lifts only their own lock on a thread that they started', async (role) => {
  const { manager, ann, setRole, post } = await openClub('OPEN');
  await setRole(ann, 'MANAGER');
  const [user, superior] = role === 'manager' ? [ann, manager] : [site.mod, site.root];
  const write = (author: Member) => (role === 'manager' ? post(author, 'Mine') : author.post('Mine'));
  const [own, superiors] = [await write(user), await write(superior)];
  expect([await lock(user, own), await unlock(user, own), await lock(superior, own), await lock(user, own)]).toEqual([
    'ok',
    'ok',
    'ok',
    'ok',
  ]);
  expect([await unlock(user, own), await read(user, own, 'viewerCanLockThread')]).toEqual([
    'own-thread-locked',
    { viewerCanLockThread: false },
  ]);
  expect([await lock(user, superiors), await unlock(superior, superiors)]).toEqual(['ok', 'ok']);
});
