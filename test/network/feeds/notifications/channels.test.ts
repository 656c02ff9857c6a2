import { afterAll, expect, test } from 'vitest';
import type { UserId } from '../../../../src/events/ids.ts';
import { positionParameter } from '../../../../src/events/position.ts';
import { recipientsInChannel } from '../../../../src/network/feeds/notifications/of-channels/recipients.ts';
import type { PostId } from '../../../../src/network/model/values/post-id.ts';
import type { Member } from '../../../support/moderated-site.ts';
import { readNotificationPage } from '../../../support/product.ts';
import { startPushService } from '../../../support/push-service.ts';
import { serverKey } from '../../../support/server-api.ts';
import { userClient } from '../../../support/user-client.ts';
import { eventually } from '../../../support/wait-for.ts';
import { channelNotificationsOf, useClubSite } from '../../content/channels/club-site.ts';

const pushService = await startPushService();
afterAll(() => pushService.close());
const { site, join, openClub } = useClubSite({ serverKeys: serverKey, pushServices: pushService.url, rates: 'unanswered=3' });

async function subscribeDevice(user: Member, channels: boolean) {
  // Otherwise, the device could still get the pushes for earlier events.
  const end = positionParameter((await site.system.node.log.tail())!.position);
  const behind = 'select from starling.push_checkpoints where place < $1 and exists (select from starling.push_subscriptions)';
  await eventually(
    async () => (await site.system.services.database.query({ text: behind, values: [end] })).length === 0,
    'pushes are queued',
  );
  const device = pushService.newDevice((await user.ask('{ webPushKey }')).webPushKey);
  const input = { ...device.subscription, mentions: true, answers: true, ...(!channels && { channels }) };
  await user.ask('mutation ($input: WebPushInput!) { subscribeWebPush(input: $input) { __typename } }', { input });
  /** Ends with a mention, which arrives after everything else. */
  return async (from: Member): Promise<string[]> => {
    await from.post(`The end @${user.handle}`);
    await eventually(() => JSON.stringify(device.received).includes('The end'), 'the last push arrives');
    return device.received.slice(0, -1).map(({ title }) => title);
  };
}

async function watchFeed() {
  const [url] = site.system.urls;
  const { next } = await readNotificationPage(url, 'after=now');
  return async (query = '') => (await readNotificationPage(url, `after=${next}${query}`)).notifications;
}

test('an invitation and its answer notify through every path, unless a client leaves them out', async () => {
  const { id, manager, ann, outsider, setRole, act } = await openClub('INVITATION');
  await outsider.act('follow', `handle: "${manager.handle}"`);
  const [readFeed, readPushes] = [await watchFeed(), await subscribeDevice(outsider, true)];
  const { position } = (await outsider.ask('{ notifications { pageInfo { position } } }')).notifications.pageInfo;
  const listen = (more: string) =>
    outsider.listen<object>(`notifications(since: "${position}" ${more}) { node { kind channel { name } } }`);
  const [older, newer] = [listen('includeChannels: false'), listen('')];
  await Promise.all([older.connected, newer.connected]);

  await setRole(outsider, 'INVITED');
  expect(await outsider.ask('{ unreadNotifications(includeChannels: false) all: unreadNotifications }')).toEqual({
    unreadNotifications: 0,
    all: 1,
  });
  expect(await readFeed('&includeChannels=false')).toEqual([]);
  expect(await outsider.app.get('notifications')).toEqual([]);
  expect(await readFeed()).toMatchObject([{ kind: 'CHANNEL_INVITATION', actor: { name: manager.handle }, channel: { id } }]);
  expect(await readPushes(ann)).toEqual([`${manager.handle} invited you to The <Committee>`]);
  await eventually(() => older.entries.length > 0 && newer.entries.length > 1, 'the mention arrives');
  const mention = { node: { kind: 'MENTION', channel: null } };
  expect([older.entries, newer.entries]).toEqual([
    [mention],
    [{ node: { kind: 'CHANNEL_INVITATION', channel: { name: 'The <Committee>' } } }, mention],
  ]);

  await act(outsider, 'joinChannel');
  expect(await channelNotificationsOf(outsider)).toEqual([`MENTION ${ann.handle}`]);
  expect((await channelNotificationsOf(manager))[0]).toBe(`CHANNEL_INVITATION_ACCEPTED ${outsider.handle}`);
});

test('an invitation from a stranger is listed, but alerts no device', async () => {
  const { manager, ann, outsider, setRole, act } = await openClub('INVITATION');
  const [readFeed, readPushes] = [await watchFeed(), await subscribeDevice(outsider, true)];
  await setRole(outsider, 'INVITED');
  expect([await channelNotificationsOf(outsider), await readFeed()]).toEqual([[`CHANNEL_INVITATION ${manager.handle}`], []]);
  expect(await readPushes(ann)).toEqual([]);
  await act(outsider, 'leaveChannel');
  expect((await channelNotificationsOf(manager))[0]).toBe(`CHANNEL_INVITATION_DECLINED ${outsider.handle}`);
});

test('withdrawing and repeating an invitation notifies once, and counts toward the limit for unanswered messages', async () => {
  const { outsider, setRole } = await openClub('INVITATION');
  const listed = async () => (await outsider.ask('{ notifications { edges { cursor } } }')).notifications.edges;
  await setRole(outsider, 'INVITED');
  const first = await listed();
  const outcomes = [];
  for (let round = 0; round < 3; round += 1) {
    await setRole(outsider, 'NONE');
    expect(await listed()).toEqual([]);
    outcomes.push([await setRole(outsider, 'INVITED'), await listed()]);
  }
  expect(outcomes).toEqual([
    ['ok', first],
    ['ok', first],
    ['RATE_LIMITED', []],
  ]);
});

test('a request notifies every manager once, and its answer names none of them', async () => {
  const { manager, ann, ben, outsider, setRole, act } = await openClub('APPROVAL');
  await setRole(ann, 'MANAGER');
  const [asking, unasked] = [await subscribeDevice(ann, true), await subscribeDevice(manager, false)];
  const newest = async (user: Member) => (await channelNotificationsOf(user))[0];
  const [readFeed, request] = [await watchFeed(), `CHANNEL_REQUEST ${outsider.handle}`];
  const live = ann.listen<object>('notifications { node { kind } }');
  await live.connected;
  await act(outsider, 'joinChannel');
  expect([await newest(manager), await newest(ann), await newest(ben)]).toEqual([request, request, undefined]);
  expect((await readFeed()).map(({ kind }) => kind)).toEqual(['CHANNEL_REQUEST', 'CHANNEL_REQUEST']);
  expect([await asking(ben), await unasked(ben)]).toEqual([[`${outsider.handle} asked to join The <Committee>`], []]);
  await expect.poll(() => live.entries[0]).toEqual({ node: { kind: 'CHANNEL_REQUEST' } });

  await outsider.act('block', `handle: "${manager.handle}"`);
  await setRole(outsider, 'NONE');
  expect(await channelNotificationsOf(outsider)).toEqual([`CHANNEL_REQUEST_DECLINED ${outsider.handle}`]);
  await act(outsider, 'joinChannel');
  expect(await channelNotificationsOf(ann)).not.toContain(request);
  await setRole(outsider, 'MEMBER');
  expect(await channelNotificationsOf(outsider)).toEqual([`CHANNEL_REQUEST_APPROVED ${outsider.handle}`]);

  await act(outsider, 'leaveChannel');
  await act(outsider, 'joinChannel');
  expect(await newest(ann)).toBe(request);
});

test('the author of a removed post is told why, even if they block the manager and are then banned', async () => {
  const { manager, ann, ben, setRole, post } = await openClub('INVITATION');
  await ann.act('block', `handle: "${manager.handle}"`);
  const remove = async ({ id }: { id: string }, reason: string | null) => {
    await manager.ask('mutation ($id: ID!, $reason: String) { removeChannelPost(input: { id: $id }, reason: $reason) { deletedId } }', {
      id,
      reason,
    });
    await site.system.caughtUp();
  };
  const [first, second, own] = [await post(ann, 'Buy now'), await post(ann, 'Buy again'), await post(manager, 'A typo')];
  await expect(remove(first, 'x'.repeat(100_000))).rejects.toThrow(/reason/);
  for (const [id, reason] of [
    [first, ' No <ads> '],
    [first, 'Again'],
    [second, null],
    [own, 'Mine'],
  ] as const)
    await remove(id, reason);
  await setRole(ann, 'BANNED');
  const { notifications } = await ann.ask('{ notifications { edges { node { kind channel { name } removal { reason postedAt } } } } }');
  expect(notifications.edges).toEqual(
    [null, 'No <ads>'].map((reason) => ({
      node: {
        kind: 'CHANNEL_POST_REMOVED',
        channel: { name: 'The <Committee>' },
        removal: { reason, postedAt: expect.stringMatching(/Z$/) },
      },
    })),
  );
  expect([await channelNotificationsOf(ben), (await channelNotificationsOf(manager)).join()]).toEqual([
    [],
    expect.not.stringContaining('REMOVED'),
  ]);
});

async function moderationNoticesOf(user: Member) {
  const { notifications } = await user.ask('{ notifications { edges { node { kind post { text } channel { name } } } } }');
  return notifications.edges.map(({ node }: { node: object }) => node);
}

async function expectToBeLeftOut(user: Member, readFeed: (query: string) => Promise<unknown>): Promise<void> {
  const { notifications } = await user.ask('{ notifications(includeModeration: false) { edges { cursor } } }');
  expect([notifications.edges, await readFeed('&includeModeration=false')]).toEqual([[], []]);
}

const restored = (text: string) => ({ kind: 'POST_RESTORED', post: { text }, channel: null });

test('a restoration replaces the notification of the removal, and a series alerts once', async () => {
  const { manager, ann, ben, post } = await openClub('INVITATION');
  const server = userClient(site.system.urls[0], 'server', serverKey);
  const [first, second, outside] = [await post(ann, 'One'), await post(ann, 'Two'), await ann.post('Three')].map(({ id }) => id);
  const actOnAll = async (mutation: string) => {
    for (const id of [first, second, outside]) await (id === outside ? server : manager).act(mutation, `id: "${id}"`);
    await site.system.caughtUp();
  };
  await ann.act('changePrivacy', 'strangersApart: true');
  await ann.act('follow', `handle: "${ben.handle}"`);
  await ann.act('leaveThread', `id: "${first}"`);
  await actOnAll('removePost');
  const [readFeed, readPushes] = [await watchFeed(), await subscribeDevice(ann, true)];
  await actOnAll('restorePost');
  expect(await moderationNoticesOf(ann)).toEqual(['Three', 'Two', 'One'].map(restored));
  await expectToBeLeftOut(ann, readFeed);
  expect(await readFeed()).toMatchObject([{ kind: 'POST_RESTORED', postId: first }]);
  expect((await readPushes(ben)).filter((title) => !title.includes('removed'))).toEqual(['Your post was restored']);

  await manager.act('removePost', `id: "${first}"`);
  await ann.act('deletePost', `id: "${second}"`);
  expect((await moderationNoticesOf(ann)).slice(2)).toEqual([restored('Three')]);
  expect((await channelNotificationsOf(ann))[0]).toBe(`CHANNEL_POST_REMOVED ${ann.handle}`);
});

test('the author is told why a server key removed a post outside any channel, until it is restored', async () => {
  const [author, other, server] = [await join(), await join(), userClient(site.system.urls[0], 'server', serverKey)];
  const { id } = await author.post('Buy now');
  const [readFeed, readPushes] = [await watchFeed(), await subscribeDevice(author, true)];
  await server.act('removePost', `id: "${id}" reason: "No ads"`);
  await site.system.caughtUp();
  const query = '{ unreadNotifications notifications { edges { node { kind channel { id } removal { reason post { text } } } } } }';
  expect(await author.ask(query)).toEqual({
    unreadNotifications: 1,
    notifications: { edges: [{ node: { kind: 'POST_REMOVED', channel: null, removal: { reason: 'No ads', post: { text: 'Buy now' } } } }] },
  });
  await expectToBeLeftOut(author, readFeed);
  expect(await readFeed()).toMatchObject([{ kind: 'POST_REMOVED', removal: { postId: id, reason: 'No ads' } }]);
  expect(await readPushes(other)).toEqual(['Your post was removed']);
  await server.act('restorePost', `id: "${id}"`);
  await site.system.caughtUp();
  expect(await moderationNoticesOf(author)).toMatchObject([restored('Buy now'), { kind: 'MENTION' }]);
});

test('a new manager is notified for as long as they have the role, but the creator of a channel is not', async () => {
  const { id, manager, ann, ben, setRole } = await openClub('INVITATION');
  const [readFeed, readPushes] = [await watchFeed(), await subscribeDevice(ann, true)];
  await setRole(ann, 'MANAGER');
  expect(await channelNotificationsOf(ann)).toEqual([`CHANNEL_MANAGER_APPOINTED ${ann.handle}`]);
  expect((await channelNotificationsOf(manager)).join()).not.toContain('APPOINTED');
  expect(await readFeed()).toMatchObject([{ kind: 'CHANNEL_MANAGER_APPOINTED', channel: { id } }]);
  expect(await readPushes(ben)).toEqual([expect.stringContaining('You are now a manager of')]);
  await setRole(ann, 'MEMBER');
  expect(await moderationNoticesOf(ann)).toMatchObject([{ kind: 'MENTION' }]);
});

test('removals and promotions that notified nobody when they happened do not become notifications', () => {
  const [userId, postId] = ['ada' as UserId, 'post' as PostId];
  expect(recipientsInChannel({ type: 'PostRemoved', postId, authority: 'SERVER' }, userId)).toEqual([]);
  expect(recipientsInChannel({ type: 'ChannelManagerAdded', userId }, userId)).toEqual([]);
});

test('a new owner is notified', async () => {
  const { manager, ann, ben, setRole, act } = await openClub('INVITATION');
  await setRole(ann, 'MANAGER');
  const [readFeed, readPushes] = [await watchFeed(), await subscribeDevice(ann, true)];
  await act(manager, 'transferChannel', `user: "${ann.handle}"`);
  const promotion = { kind: 'CHANNEL_MANAGER_APPOINTED' };
  expect(await moderationNoticesOf(ann)).toMatchObject([
    { kind: 'OWNERSHIP_TRANSFERRED', channel: { name: 'The <Committee>' } },
    promotion,
  ]);
  expect(await readFeed('&includeModeration=false')).toEqual([]);
  expect(await readFeed()).toMatchObject([{ kind: 'OWNERSHIP_TRANSFERRED' }]);
  expect(await readPushes(ben)).toEqual([expect.stringContaining('You are now the owner of')]);
  await act(ann, 'transferChannel', `user: "${manager.handle}"`);
  expect(await moderationNoticesOf(ann)).toMatchObject([{ kind: 'MENTION' }, promotion]);
});

test('a server key invites without a sender, even after a refusal, and adds members silently', async () => {
  const { id, ann, outsider, setRole, act, roleOf } = await openClub('INVITATION');
  const [added, server] = [await join(), userClient(site.system.urls[0], 'server', serverKey)];
  await setRole(outsider, 'INVITED');
  await act(outsider, 'leaveChannel');
  // The server also replaces an invitation that has lapsed.
  await setRole(ann, 'MANAGER');
  await setRole(added, 'INVITED', ann);
  await setRole(ann, 'MEMBER');
  await server.act('setChannelRole', `id: "${id}" user: "${outsider.handle}" role: INVITED`);
  await server.act('setChannelRole', `id: "${id}" user: "${added.handle}" role: MEMBER`);
  expect(await channelNotificationsOf(outsider)).toEqual([`CHANNEL_INVITATION ${outsider.handle}`]);
  expect([await roleOf(added), await channelNotificationsOf(added)]).toEqual(['MEMBER', []]);
});

test('a kind about channels can be selected by itself', async () => {
  const { id, manager, outsider, setRole, act } = await openClub('INVITATION');
  await setRole(outsider, 'INVITED');
  await act(outsider, 'leaveChannel');
  const kind = 'CHANNEL_INVITATION_DECLINED';
  expect(
    await manager.ask(
      `{ unreadNotifications(kinds: [${kind}]) notifications(kinds: [${kind}]) { edges { node { kind channel { id } } } } }`,
    ),
  ).toEqual({ unreadNotifications: 1, notifications: { edges: [{ node: { kind, channel: { id } } }] } });
});
