import { expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { formatCursor, parseCursor } from '../../../../src/gateway/cursors.ts';
import { channelReadTables } from '../../../../src/network/feeds/channel-activity/tables.ts';
import { gqlResponse } from '../../../support/graphql-client.ts';
import type { Member } from '../../../support/moderated-site.ts';
import { userClient } from '../../../support/user-client.ts';
import { eventually } from '../../../support/wait-for.ts';
import { useClubSite } from '../../content/channels/club-site.ts';

const { site, join, openClub } = useClubSite({ secondGateway: true, rates: 'off' });

async function open(access: Parameters<typeof openClub>[0] = 'INVITATION') {
  const club = await openClub(access);
  const cursors = async (user: Member): Promise<string[]> =>
    (await club.read(user, 'posts { edges { cursor } }')).posts.edges.map(({ cursor }: { cursor: string }) => cursor);
  // Subscriptions use the other gateway.
  const mark = async ({ handle, token }: Member, upTo: string) =>
    (await userClient(site.system.urls[1], handle, token).act('markChannelRead', `id: "${club.id}" upTo: "${upTo}"`)) ?? 'ok';
  return {
    ...club,
    cursors,
    mark,
    /** The unread count and the text of the latest post, or null. */
    async activity(user: Pick<Member, 'ask'>) {
      await site.system.caughtUp();
      const found = (await club.read(user, 'viewerActivity { unreadCount latestPost { text } }'))?.viewerActivity ?? null;
      return found && [found.unreadCount, found.latestPost?.text];
    },
  };
}

async function untilDelivered(): Promise<void> {
  const { liveFeed, log } = site.system.services;
  const { commit } = (await log.tail())!.position;
  await eventually(() => liveFeed.position.commit >= commit, 'the live feed has reached the end of the log');
}

/** Returns a function that waits for the next event, which is null, or a channel's id and unread count. */
async function listen(user: Member) {
  await untilDelivered();
  type Change = { channel: { id: string; viewerActivity: { unreadCount: number } | null } | null };
  const live = user.listen<Change>('channelActivity { channel { id viewerActivity { unreadCount } } }');
  let seen = 0;
  async function next() {
    const { channel } = await eventually(() => live.entries[seen], `event ${seen} arrives`);
    seen += 1;
    return channel && [channel.id, channel.viewerActivity?.unreadCount];
  }
  expect(await next()).toBeNull();
  return next;
}

test('a post is unread on every device until one of them reads it', { tags: 'journey' }, async () => {
  const { id, ann, ben, post, activity, cursors, mark, read } = await open();
  expect(await activity(ann)).toEqual([0, undefined]);
  const first = await post(ben, 'one');
  await post(ben, 'two');
  expect(await activity(ann)).toEqual([2, 'two']);
  expect((await read(ann, 'viewerActivity { oldestUnreadPostId }')).viewerActivity.oldestUnreadPostId).toBe(first.id);

  const [two, one] = (await cursors(ann)) as [string, string];
  expect([await mark(ann, one), await activity(ann)]).toEqual(['ok', [1, 'two']]);
  const next = await listen(ann);
  await mark(ann, two);
  expect(await next()).toEqual([id, 0]);
  expect([await mark(ann, one), await activity(ann)]).toEqual(['ok', [0, 'two']]);
});

test('own posts and deleted posts are not unread, but a reply is', async () => {
  const { manager, ann, ben, post, activity, act } = await open();
  const own = await post(ann, 'own');
  await manager.post('reply', { inReplyTo: own.id });
  const deleted = await post(ben, 'deleted');
  await ben.act('deletePost', `id: "${deleted.id}"`);
  expect(await activity(ann)).toEqual([1, 'reply']);
  await act(ben, 'setChannelOptions', 'hideFromHome: true');
  expect(await activity(ben)).toEqual([1, 'reply']);
});

test.each<[string, (viewer: Member, author: Member) => Promise<unknown>]>([
  ['mutes the author', (viewer, { handle }) => viewer.act('mute', `handle: "${handle}"`)],
  ['is blocked by the author', ({ handle }, author) => author.act('block', `handle: "${handle}"`)],
  ['mutes one of its words', (viewer) => viewer.act('muteWord', 'word: "hidden"')],
  ['may not see a limited author', (_, { handle }) => moderate('limit', handle)],
  ['may not see a suspended author', (_, { handle }) => moderate('suspend', handle)],
])('a post is neither unread nor the latest for a member or manager who %s', async (_, hide) => {
  const { manager, ann, ben, outsider, post, activity, setRole, act } = await open();
  await setRole(outsider, 'INVITED');
  await act(outsider, 'joinChannel');
  await post(outsider, 'shown');
  await post(ben, 'hidden');
  expect(await activity(ann)).toEqual([2, 'hidden']);
  for (const viewer of [ann, manager]) {
    await hide(viewer, ben);
    await expect.poll(() => activity(viewer)).toEqual([1, 'shown']);
  }
});

async function moderate(measure: string, handle: string): Promise<void> {
  const input = `handle: "${handle}" measures: [${measure.toUpperCase()}] seen: null words: "Please stop."`;
  await site.mod.act('decide', input);
}

test('posts from before an approval or a return are not unread', async () => {
  const { ann, ben, outsider, post, activity, act, setRole } = await open('APPROVAL');
  await act(outsider, 'joinChannel');
  await post(ben, 'while waiting');
  expect(await activity(outsider)).toBeNull();
  await setRole(outsider, 'MEMBER');
  expect(await activity(outsider)).toEqual([0, 'while waiting']);

  const club = await open('OPEN');
  await club.post(club.ben, 'before');
  await club.act(ann, 'joinChannel');
  await club.post(club.ben, 'after');
  expect(await club.activity(ann)).toEqual([1, 'after']);
  await club.act(ann, 'leaveChannel');
  await club.act(ann, 'joinChannel');
  expect(await club.activity(ann)).toEqual([0, 'after']);
});

test.each(['OPEN', 'APPROVAL'] as const)('only the members of an active %s channel get its activity or can mark it', async (access) => {
  const { id, ann, ben, outsider, post, activity, cursors, mark, setRole } = await open(access);
  await post(ann, 'news');
  await site.system.caughtUp();
  const [cursor] = (await cursors(ben)) as [string];
  await setRole(ben, 'NONE');
  await setRole(outsider, 'INVITED');
  for (const user of [ben, outsider, site.root])
    expect([await activity(user), await mark(user, cursor)]).toEqual([null, 'not-a-channel-member']);
  expect(await activity(userClient(site.system.urls[0], 'visitor'))).toBeNull();
  await site.root.act('suspendChannel', `id: "${id}" suspended: true`);
  expect([await activity(ann), await mark(ann, cursor)]).toEqual([null, 'channel-suspended']);
});

test('the count stops at its limit, and reading the newest post clears it', async () => {
  const { ann, ben, post, read, activity, cursors, mark } = await open();
  await Promise.all(Array.from({ length: limits.channelUnreadMax + 1 }, () => post(ben, 'news')));
  expect(await activity(ann)).toEqual([limits.channelUnreadMax, 'news']);
  expect((await read(ann, 'viewerActivity { oldestUnreadPostId }')).viewerActivity.oldestUnreadPostId).toBeNull();
  await mark(ann, (await cursors(ann))[0]!);
  expect(await activity(ann)).toEqual([0, 'news']);
});

test('a cursor of another channel or beyond the log marks nothing', async () => {
  const { id, ann, ben, post, activity, cursors } = await open();
  await post(ben, 'news');
  await site.system.caughtUp();
  const position = parseCursor(`user/${id}`, (await cursors(ann))[0]!, site.system.services.logId);
  const future = formatCursor(`user/${id}`, { ...position, commit: position.commit + 1_000 }, id);
  for (const upTo of [future, formatCursor('home', position, id), 'nonsense']) {
    const document = `mutation { markChannelRead(input: { id: "${id}", upTo: "${upTo}" }) { userErrors { code } } }`;
    const { errors } = await gqlResponse(site.system.urls[0], document, {}, ann.token);
    expect(errors[0]?.extensions?.code).toBe('CURSOR_INVALID');
  }
  expect(await activity(ann)).toEqual([1, 'news']);
});

test('a subscription reports posts, deletions and memberships, and nothing that its viewer may not know', async () => {
  const [club, other] = [await open(), await open('OPEN')];
  const { id, manager, ann, ben, post, setRole } = club;
  const stranger = await join();
  await ben.act('block', `handle: "${ann.handle}"`);
  const next = await listen(ann);
  await post(manager, 'news');
  expect(await next()).toEqual([id, 1]);

  await post(ben, 'from someone who blocks her');
  await stranger.post('outside any channel');
  await untilDelivered();
  await other.act(ann, 'joinChannel');
  expect(await next()).toBeNull();
  const deleted = await other.post(other.ben, 'soon deleted');
  expect(await next()).toEqual([other.id, 1]);
  await other.ben.act('deletePost', `id: "${deleted.id}"`);
  expect(await next()).toEqual([other.id, 0]);

  await setRole(ann, 'NONE');
  expect(await next()).toBeNull();
  await post(manager, 'after her removal');
  await other.post(other.ben, 'later');
  expect(await next()).toEqual([other.id, 1]);
});

test('posts from before the upgrade that added read markers count as read', async () => {
  const { ann, ben, post, activity } = await open();
  await post(ben, 'old');
  expect(await activity(ann)).toEqual([1, 'old']);
  const migrate = () => site.system.services.database.query({ text: channelReadTables.sql });
  await migrate();
  await post(ben, 'new');
  expect(await activity(ann)).toEqual([1, 'new']);
  await migrate();
  expect(await activity(ann)).toEqual([1, 'new']);
});
