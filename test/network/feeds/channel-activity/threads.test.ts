import { expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { replyReadStartTable } from '../../../../src/network/feeds/channel-activity/tables.ts';
import type { Member } from '../../../support/moderated-site.ts';
import { userClient } from '../../../support/user-client.ts';
import { eventually } from '../../../support/wait-for.ts';
import { useClubSite } from '../../content/channels/club-site.ts';

const { site, join, openClub } = useClubSite({ rates: 'off' });

type Post = { readonly id: string };

type UnreadThread = { readonly firstPost: { text: string } | null; readonly isUnread: boolean; readonly unreadReplyIds: string[] };

const reply = (user: Member, text: string, { id }: Post) => user.post(text, { inReplyTo: id });

async function markRead(user: Member, ...posts: Post[]): Promise<void> {
  await user.ask('mutation ($ids: [ID!]!) { markPostsRead(ids: $ids) { __typename } }', { ids: posts.map(({ id }) => id) });
}

async function activityOf(user: Pick<Member, 'ask'>, { id }: Post) {
  const fields = 'replyCount isUnread unreadReplyIds firstUnreadReply { text }';
  return (await user.ask(`{ post(id: "${id}") { threadActivity { ${fields} } } }`)).post.threadActivity;
}

async function open(access: Parameters<typeof openClub>[0] = 'INVITATION') {
  const club = await openClub(access);
  /** Each thread as the text of its first post, with `*` if that is unread, and its number of unread replies. */
  async function unread(user: Member): Promise<string[]> {
    await site.system.caughtUp();
    const fields = 'unreadCount unreadThreads { firstPost { text } isUnread unreadReplyIds }';
    const { unreadCount, unreadThreads } = (await club.read(user, `viewerActivity { ${fields} }`)).viewerActivity;
    expect(unreadThreads).toHaveLength(unreadCount);
    return unreadThreads.map((each: UnreadThread) => `${each.firstPost?.text}${each.isUnread ? '*' : ''} ${each.unreadReplyIds.length}`);
  }
  return { ...club, unread };
}

test('a reply at any depth marks its thread for every member, until they read that reply', async () => {
  const { manager, ann, ben, post, unread, read } = await open();
  const old = await post(manager, 'old');
  await markRead(ann, old, await post(manager, 'newer'));
  expect(await unread(ann)).toEqual([]);
  const first = await reply(ben, 'first', old);
  const vote = await reply(manager, 'We vote tonight', first);
  const last = await reply(ben, 'last', old);
  expect(await unread(ann)).toEqual(['old 3']);
  expect((await read(ann, 'viewerActivity { unreadCount(includeReplies: false) }')).viewerActivity.unreadCount).toBe(0);

  await markRead(ann, last, first);
  const expected = { replyCount: 3, isUnread: false, unreadReplyIds: [vote.id], firstUnreadReply: { text: 'We vote tonight' } };
  expect([await activityOf(ann, old), await activityOf(ann, last)]).toEqual([expected, expected]);
  await markRead(ann, vote);
  expect(await unread(ann)).toEqual([]);
  const text = 'select singles from starling.thread_read_marks where thread_id = $1 and user_id = $2';
  const { id } = (await ann.ask('{ viewer { id } }')).viewer;
  expect(await site.system.services.database.query({ text, values: [old.id, id] })).toEqual([{ singles: [] }]);
});

test('reading a post leaves the older ones unread, and so does reading a reply', async () => {
  const { manager, ann, ben, post, unread, read } = await open();
  const [one, two] = [await post(manager, 'one'), await post(manager, 'two')];
  await markRead(ann, two, await reply(ben, 'reply', one));
  expect(await unread(ann)).toEqual(['one* 0']);
  expect((await read(ann, 'viewerActivity { unreadCount }')).viewerActivity.unreadCount).toBe(1);
});

test.each<[string, (user: Member, post: Post) => Promise<unknown>]>([
  ['a like', (user, { id }) => user.act('like', `id: "${id}"`)],
  ['a like that is undone', (user, { id }) => user.act('like', `id: "${id}"`).then(() => user.act('unlike', `id: "${id}"`))],
  ['a bookmark', (user, { id }) => user.act('bookmark', `id: "${id}"`)],
  ['a vote', (user, { id }) => user.act('vote', `id: "${id}" choices: [0]`)],
  ['a reply', (user, post) => reply(user, 'Yes', post)],
  ['a like in a Mastodon app', async ({ app }) => app.post(`statuses/${(await app.get('timelines/home'))[0].id}/favourite`)],
])('%s marks the post as read', async (_, react) => {
  const { manager, ann, post, unread } = await open();
  await post(manager, 'older');
  await react(ann, await post(manager, 'Shall we?', { poll: { options: ['Yes', 'No'], seconds: 3_600 } }));
  expect(await unread(ann)).toEqual(['older* 0']);
});

test('one step clears a channel or all of them, and the other devices learn of it', async () => {
  const [club, other] = [await open(), await open('OPEN')];
  const { ann } = club;
  await other.act(ann, 'joinChannel');
  const threads = [await club.post(club.ben, 'here'), await other.post(other.ben, 'there')] as const;
  await reply(club.ben, 'reply', threads[0]);
  await markRead(ann, await reply(other.ben, 'reply', threads[1]));
  await club.act(ann, 'markChannelRead');
  expect([await club.unread(ann), await other.unread(ann)]).toEqual([[], ['there* 0']]);

  const live = ann.listen<{ channel: object | null }>('channelActivity { channel { id } }');
  await eventually(() => live.entries.length > 0, 'the subscription has started');
  await ann.ask('mutation { markAllChannelsRead { __typename } }');
  await eventually(() => live.entries.filter((entry) => entry.channel === null).length > 1, 'the list is to be loaded again');
  expect(await other.unread(ann)).toEqual([]);
  await reply(other.ben, 'later', threads[1]);
  expect(await other.unread(ann)).toEqual(['there 1']);
});

test.each<[string, (viewer: Member, author: Member, post: Post, manager: Member) => Promise<unknown>]>([
  ['is deleted', (_, author, { id }) => author.act('deletePost', `id: "${id}"`)],
  ['is hidden in its thread', (_, __, { id }, manager) => manager.act('hideAnswer', `id: "${id}"`)],
  ['comes from a muted user', (viewer, { handle }) => viewer.act('mute', `handle: "${handle}"`)],
  ['comes from a user who blocks the viewer', ({ handle }, author) => author.act('block', `handle: "${handle}"`)],
  ['has a muted word', (viewer) => viewer.act('muteWord', 'word: "spoiler"')],
  ['is in a muted thread', (viewer, _, { id }) => viewer.act('leaveThread', `id: "${id}"`)],
])('a reply is not unread if it %s', async (_, hide) => {
  const { manager, ann, ben, post, unread } = await open();
  const thread = await post(manager, 'thread');
  await markRead(ann, thread);
  const answer = await reply(ben, 'spoiler', thread);
  expect(await unread(ann)).toEqual(['thread 1']);
  await hide(ann, ben, answer, manager);
  await expect.poll(() => unread(ann)).toEqual([]);
});

test('the count of a thread follows removals and restorations, and its replies stay unread without a first post', async () => {
  const { manager, ann, ben, post, unread } = await open();
  const thread = await post(manager, 'thread');
  const first = await reply(ben, 'first', thread);
  const second = await reply(ben, 'second', first);
  expect(await manager.act('removeChannelPost', `id: "${first.id}"`)).toBe('ok');
  expect(await activityOf(ann, thread)).toMatchObject({ replyCount: 1, unreadReplyIds: [second.id] });
  expect(await manager.act('restorePost', `id: "${first.id}"`)).toBe('ok');
  expect(await activityOf(ann, thread)).toMatchObject({ replyCount: 2, unreadReplyIds: [first.id, second.id] });
  await manager.act('deletePost', `id: "${thread.id}"`);
  expect([await unread(ann), (await activityOf(ann, second)).replyCount]).toEqual([['undefined 2'], 2]);
});

test('a busy thread does not bury the unread reply of another', async () => {
  const { manager, ann, ben, post, unread } = await open();
  const [quiet, busy] = [await post(ann, 'quiet'), await post(ann, 'busy')];
  await reply(manager, 'We vote tonight', quiet);
  await Promise.all(Array.from({ length: limits.threadRepliesExaminedMax + 1 }, () => reply(ben, 'chat', busy)));
  expect(await unread(ann)).toEqual([`busy ${limits.threadRepliesExaminedMax}`, 'quiet 1']);
});

test('outside a channel, replies are unread only for a follower of the thread, from then on', async () => {
  const [author, follower] = [await join(), await join()];
  const thread = await author.post('thread');
  await reply(author, 'before', thread);
  await follower.act('followThread', `id: "${thread.id}"`);
  const after = await reply(author, 'after', thread);
  await author.post('for followers', { inReplyTo: thread.id, visibility: 'FOLLOWERS' });
  expect(await activityOf(follower, thread)).toMatchObject({ replyCount: 3, isUnread: false, unreadReplyIds: [after.id] });
  for (const other of [await join(), userClient(site.system.urls[0], 'visitor')])
    expect(await activityOf(other, thread)).toMatchObject({ replyCount: 3, isUnread: false, unreadReplyIds: [] });
  await markRead(follower, after);
  expect((await activityOf(follower, thread)).unreadReplyIds).toEqual([]);
  expect((await follower.ask(`{ post(id: "${thread.id}") { threadActivity(onlyInChannels: true) { replyCount } } }`)).post).toEqual({
    threadActivity: null,
  });
});

test('a former member learns neither ids nor the size of a thread, and an outsider can mark nothing', async () => {
  const { manager, ann, outsider, post, setRole } = await open();
  const thread = await post(ann, 'thread');
  await setRole(ann, 'NONE');
  const secret = await reply(manager, 'secret', thread);
  await reply(manager, 'deeper', secret);
  expect(await activityOf(ann, thread)).toMatchObject({ replyCount: 1, unreadReplyIds: [], firstUnreadReply: null });
  for (const user of [ann, outsider]) await markRead(user, thread, secret);
  const { id } = (await manager.ask('{ viewer { id } }')).viewer;
  const text = 'select from starling.thread_read_marks where thread_id = $1 and user_id <> $2';
  expect(await site.system.services.database.query({ text, values: [thread.id, id] })).toEqual([]);
});

test('too many ids, or one that is no id of a post, are refused', async () => {
  const user = await join();
  const post = await user.post('post');
  for (const posts of [[{ id: 'nonsense' }], Array.from({ length: limits.pageSizeMax + 1 }, () => post)])
    await expect(markRead(user, ...posts)).rejects.toThrow('must be the ids of at most 100 posts');
});

test('a public reply does not reveal the size of a thread for followers', async () => {
  const [author, stranger] = [await join(), await join()];
  const thread = await author.post('thread', { visibility: 'FOLLOWERS' });
  await reply(author, 'for followers', thread);
  const shown = await author.post('for everyone', { inReplyTo: thread.id, visibility: 'PUBLIC' });
  expect([(await activityOf(author, shown)).replyCount, (await activityOf(stranger, shown)).replyCount]).toEqual([2, 0]);
});

test('replies from before the upgrade that made them unread count as read', async () => {
  const { manager, ann, ben, post, unread } = await open();
  const thread = await post(manager, 'thread');
  await reply(ben, 'old', thread);
  await site.system.services.database.query({ text: replyReadStartTable.sql });
  expect(await unread(ann)).toEqual(['thread* 0']);
  await reply(ben, 'new', thread);
  expect(await unread(ann)).toEqual(['thread* 1']);
});
