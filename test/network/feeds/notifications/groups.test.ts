import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { useClubSite } from '../../content/channels/club-site.ts';
import { eventually } from '../../../support/wait-for.ts';
import type { Member } from '../../../support/moderated-site.ts';
import { checkGroups, readEntries, type Entry } from './check-groups.ts';
import { userClient } from '../../../support/user-client.ts';

// Groups end at noon and midnight UTC, so the clock starts just after one of those.
const periodMs = 12 * 3_600_000;
const now = Date.now;
let offset = periodMs - (now() % periodMs);
vi.spyOn(Date, 'now').mockImplementation(() => now() + offset);
afterAll(() => void vi.restoreAllMocks());

const { site, join, openClub } = useClubSite({ rates: 'off', secondGateway: true });

type Post = { readonly id: string };
const joinAll = (count: number) => Promise.all(Array.from({ length: count }, () => join()));
const act = async (user: Member, mutation: string, { id }: Post) => expect(await user.act(mutation, `id: "${id}"`)).toBe('ok');
const toward = async (user: Member, mutation: string, { handle }: Member) =>
  expect(await user.act(mutation, `handle: "${handle}"`)).toBe('ok');
const reply = (user: Member, text: string, { id }: Post) => user.post(text, { inReplyTo: id });
const markRead = (user: Member, { latest }: Entry) => user.ask(`mutation { markNotificationRead(id: "${latest.id}") { __typename } }`);

async function listOf(user: Member): Promise<string[]> {
  await site.system.caughtUp();
  return (await checkGroups(site.system, user, 2)).map(
    ({ latest, count, isNew }) => `${latest.kind} ${count}${latest.post ? ` ${latest.post.text}` : ''}${isNew ? '' : ' (read)'}`,
  );
}

test('likes, reposts and follows are grouped for 12 hours, without the author and those whom they hide', async () => {
  const [ada, fans] = [await join(), await joinAll(4)];
  const [one, two] = [await ada.post('one'), await ada.post('two')];
  await act(ada, 'like', one);
  for (const fan of fans.slice(0, 3)) {
    await act(fan, 'like', one);
    await act(fan, 'repost', two);
    await toward(fan, 'follow', ada);
  }
  expect(await listOf(ada)).toEqual(['FOLLOW 3', 'REPOST 3 two', 'LIKE 3 one']);
  await toward(ada, 'mute', fans[2]!);
  await act(fans[1]!, 'undoRepost', two);
  expect(await listOf(ada)).toEqual(['FOLLOW 2', 'LIKE 2 one', 'REPOST 1 two']);
  offset += periodMs;
  await act(fans[3]!, 'like', one);
  expect(await listOf(ada)).toEqual(['LIKE 1 one', 'FOLLOW 2', 'LIKE 2 one', 'REPOST 1 two']);
});

test('a marked group stays read if its newest member is undone, and a later member makes it new', async () => {
  const [ada, fans] = [await join(), await joinAll(3)];
  const post = await ada.post('post');
  await reply(fans[0]!, 'reply', post);
  for (const fan of fans.slice(0, 2)) await act(fan, 'like', post);
  await markRead(ada, (await readEntries(ada))[0]!);
  expect(await listOf(ada)).toEqual(['LIKE 2 post (read)', 'REPLY 1 reply']);
  await act(fans[1]!, 'unlike', post);
  expect(await listOf(ada)).toEqual(['LIKE 1 post (read)', 'REPLY 1 reply']);
  await act(fans[2]!, 'like', post);
  expect(await listOf(ada)).toEqual(['LIKE 2 post', 'REPLY 1 reply']);
});

test('emoji do not split a group, and a changed one notifies nobody again', async () => {
  const [ada, ben, cyd] = [await join(), await join(), await join()];
  const post = await ada.post('post');
  const latestEmoji = async () =>
    (await ada.ask('{ notificationGroups { edges { node { latest { emoji } } } } }')).notificationGroups.edges[0].node.latest.emoji;
  await ben.act('like', `id: "${post.id}" emoji: "😂"`);
  await act(cyd, 'like', post);
  expect([await listOf(ada), await latestEmoji()]).toEqual([['LIKE 2 post'], '❤️']);
  await markRead(ada, (await readEntries(ada))[0]!);
  await latestEmoji();
  await cyd.act('like', `id: "${post.id}" emoji: "🎉"`);
  expect([await listOf(ada), await latestEmoji()]).toEqual([['LIKE 2 post (read)'], '🎉']);
});

test('a count stops at its limit, and says so', async () => {
  const { groupMembersCountedMax } = limits;
  onTestFinished(() => void Object.assign(limits, { groupMembersCountedMax }));
  Object.assign(limits, { groupMembersCountedMax: 2 });
  const [ada, fans] = [await join(), await joinAll(3)];
  const post = await ada.post('post');
  for (const [index, fan] of fans.entries()) {
    await act(fan, 'like', post);
    expect(await readEntries(ada)).toMatchObject([{ count: Math.min(index + 1, 2), isCountCapped: index === 2 }]);
  }
});

test('a followed thread keeps its entry beside a reply to the viewer, which it does not count', async () => {
  const [dan, ada, others] = [await join(), await join(), await joinAll(2)];
  const thread = await dan.post('thread');
  const own = await reply(ada, 'mine', thread);
  await act(ada, 'followThread', thread);
  for (const other of [...others, ...others]) await reply(other, 'to Dan', thread);
  await reply(others[0]!, 'to Ada', own);
  expect(await listOf(ada)).toEqual(['REPLY 1 to Ada', 'THREAD 4 to Dan']);
  expect((await readEntries(ada, 1))[1]).toMatchObject({ actorCount: 2 });
  await act(others[1]!, 'deletePost', await reply(others[1]!, 'deleted', thread));
  await reply(others[1]!, `@${ada.handle}`, thread);
  expect(await listOf(ada)).toEqual([`MENTION 1 @${ada.handle}`, 'THREAD 4 to Dan', 'REPLY 1 to Ada']);
});

test('following your own thread groups its later replies, even those that mention you, until you unfollow it', async () => {
  const [ada, ben, cyd] = [await join(), await join(), await join()];
  const thread = await ada.post('thread');
  await reply(ben, 'before', thread);
  await act(ada, 'followThread', thread);
  const named = await reply(ben, `@${ada.handle}`, thread);
  await reply(cyd, 'deeper', named);
  await reply(cyd, 'last', thread);
  expect(await listOf(ada)).toEqual(['THREAD 3 last', 'REPLY 1 before']);
  expect(await readEntries(ada, 20, 'only: MENTIONS')).toHaveLength(4);
  await ada.ask(`mutation { markPostsRead(ids: ["${named.id}"]) { __typename } }`);
  expect(await listOf(ada)).toEqual(['THREAD 2 last', 'REPLY 1 before']);
  await act(ada, 'unfollowThread', thread);
  expect(await listOf(ada)).toHaveLength(4);
});

test('a channel’s new posts form one entry, which counts those that are unread and not filtered', async () => {
  const { manager, ann, ben, post, act: inChannel } = await openClub('INVITATION');
  await inChannel(ann, 'setChannelOptions', 'notify: true');
  await ann.act('muteWord', 'word: "spoiler"');
  const newPosts = async () => (await listOf(ann)).filter((line) => /^(POST|MENTION)/.test(line));
  const first = await post(ben, 'first');
  for (const text of ['one', 'two', 'three']) await ben.post(`${text} @${ann.handle}`);
  for (const text of ['second', 'third', 'spoiler']) await post(manager, text);
  expect(await newPosts()).toEqual(['POST 3 third', ...['three', 'two', 'one'].map((text) => `MENTION 1 ${text} @${ann.handle}`)]);
  await ann.ask(`mutation { markPostsRead(ids: ["${first.id}"]) { __typename } }`);
  expect((await newPosts())[0]).toBe('POST 2 third');
  const last = await post(ben, 'last');
  await ann.ask(`mutation { markPostsRead(ids: ["${last.id}"]) { __typename } }`);
  expect((await newPosts())[0]).toBe('POST 3 last (read)');
  await ann.ask('mutation { markAllChannelsRead { __typename } }');
  expect(await newPosts()).toMatchObject({ 0: 'POST 1 last (read)', length: 4 });
});

test('an approved follower is told once for each request, while the follow lasts', async () => {
  const [ada, ben] = [await join(), await join()];
  await ada.act('lockAccount');
  await toward(ada, 'acceptFollower', ben);
  const { entries, connected } = ben.listen('notifications { node { kind actor { viewerFollows viewerRequested } } }');
  await connected;
  await toward(ben, 'follow', ada);
  expect(await listOf(ben)).toEqual([]);
  await toward(ada, 'acceptFollower', ben);
  await eventually(() => entries.length > 0, 'the approval arrives');
  expect(entries).toEqual([{ node: { kind: 'FOLLOW_ACCEPTED', actor: { viewerFollows: true, viewerRequested: false } } }]);
  await markRead(ben, (await readEntries(ben))[0]!);
  await toward(ada, 'acceptFollower', ben);
  expect(await listOf(ben)).toEqual(['FOLLOW_ACCEPTED 1 (read)']);
  await toward(ada, 'removeFollower', ben);
  await toward(ben, 'follow', ada);
  expect(await listOf(ben)).toEqual([]);
  await toward(ada, 'acceptFollower', ben);
  expect(await listOf(ben)).toEqual(['FOLLOW_ACCEPTED 1']);
});

test('a subscription on another gateway keeps the badge right as notifications arrive, are undone and are read', async () => {
  const [ada, ben, cyd] = [await join(), await join(), await join()];
  const [post, thread] = [await ada.post('post'), await ben.post('thread')];
  await act(ada, 'followThread', thread);
  const device = userClient(site.system.urls[1], ada.handle, ada.token);
  const { entries } = device.listen<{ unreadGroups: number }>('notificationChanges { unreadGroups }');
  const expectBadge = (count: number) => expect.poll(() => entries.at(-1)?.unreadGroups).toBe(count);
  await expectBadge(0);
  await act(ben, 'like', post);
  await expectBadge(1);
  await reply(cyd, 'reply', thread);
  await expectBadge(2);
  await act(ben, 'unlike', post);
  await expectBadge(1);
  await markRead(ada, (await readEntries(ada))[0]!);
  await expectBadge(0);
  await toward(cyd, 'follow', ada);
  await expectBadge(1);
  await toward(ada, 'block', cyd);
  await expectBadge(0);
  await reply(ben, 'another reply', thread);
  await expectBadge(1);
  await act(ada, 'unfollowThread', thread);
  await expectBadge(0);
  await act(ben, 'repost', post);
  await expectBadge(1);
  await act(ada, 'deletePost', post);
  await expectBadge(0);
});

test('with strangers apart, a stranger’s reply to the viewer stays filtered, although they follow the thread', async () => {
  const [ada, ben] = [await join(), await join()];
  const thread = await ada.post('thread');
  await ada.act('changePrivacy', 'strangersApart: true');
  await act(ada, 'followThread', thread);
  await reply(ben, 'reply', thread);
  const filtered = async () => (await readEntries(ada, 20, 'only: STRANGERS')).map(({ latest }) => latest.kind);
  expect([await listOf(ada), await filtered()]).toEqual([[], ['REPLY']]);
  await toward(ada, 'follow', ben);
  expect([await listOf(ada), await filtered()]).toEqual([['THREAD 1 reply'], []]);
});

test('a subscriber’s badge drops when an unread mention is deleted, and a subscriber without unread ones hears nothing of it', async () => {
  const { badgeRecheckMs } = limits;
  onTestFinished(() => void Object.assign(limits, { badgeRecheckMs }));
  Object.assign(limits, { badgeRecheckMs: 20 });
  const [ada, ben, cyd] = [await join(), await join(), await join()];
  const [first, second] = [await ben.post(`@${ada.handle} one`), await ben.post(`@${ada.handle} two`)];
  await site.system.caughtUp();
  const [mentioned, bystander] = [ada, cyd].map(
    (user) => user.listen<{ unreadGroups: number }>('notificationChanges { unreadGroups }').entries,
  );
  await expect.poll(() => [mentioned, bystander]).toEqual([[{ unreadGroups: 2 }], [{ unreadGroups: 0 }]]);
  for (const [post, badge] of [
    [first, 1],
    [second, 0],
  ] as const) {
    await act(ben, 'deletePost', post);
    await expect.poll(() => mentioned!.at(-1)?.unreadGroups).toBe(badge);
  }
  expect(bystander).toHaveLength(1);
});
