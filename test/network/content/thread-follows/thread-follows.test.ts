import { afterAll, expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import { password } from '../../../support/lived-in/people.ts';
import type { Member } from '../../../support/moderated-site.ts';
import { readNotificationPage } from '../../../support/product.ts';
import { startPushService } from '../../../support/push-service.ts';
import { serverKey } from '../../../support/server-api.ts';
import { eventually } from '../../../support/wait-for.ts';
import { watchPushes } from '../../feeds/web-push/watch-pushes.ts';
import { notificationsOf, useClubSite } from '../channels/club-site.ts';

const pushService = await startPushService();
afterAll(() => pushService.close());
const { site, join, openClub } = useClubSite({ serverKeys: serverKey, pushServices: pushService.url, rates: 'off' });

type Post = { readonly id: string };
type Entry = { readonly node: { readonly kind: string; readonly isNew: boolean; readonly post: { readonly text: string } } };

const kinds = 'kinds: [THREAD, REPLY, CONVERSATION, MENTION, QUOTE]';
const reply = (user: Member, text: string, { id }: Post) => user.post(text, { inReplyTo: id });
const act = async (user: Member, mutation: string, { id }: Post) => expect(await user.act(mutation, `id: "${id}"`)).toBe('ok');
const markRead = (user: Member, { id }: Post) => user.ask(`mutation { markPostsRead(ids: ["${id}"]) { __typename } }`);
const follows = async (user: Member, { id }: Post) =>
  (await user.ask(`{ post(id: "${id}") { viewerFollowsThread } }`)).post.viewerFollowsThread;
const describe = ({ node }: Entry): string => `${node.kind} ${node.post.text}${node.isNew ? '' : ' (read)'}`;

/** Also checks that the unread count agrees. */
async function listOf(user: Member): Promise<string[]> {
  await site.system.caughtUp();
  const found = await user.ask(`{ unreadNotifications(${kinds}) notifications(${kinds}) { edges { node { kind isNew post { text } } } } }`);
  const edges: Entry[] = found.notifications.edges;
  expect(found.unreadNotifications).toBe(edges.filter(({ node }) => node.isNew).length);
  return edges.map(describe);
}

const subscribeDevice = async (user: Member, more: object) => (await watchPushes(pushService, user, await join(), more)).bodies;

test('writing in a thread of a channel follows it, until one step stops that', { tags: 'journey' }, async () => {
  const { manager, ann, ben, post } = await openClub('INVITATION');
  const thread = await post(manager, 'agenda');
  await reply(ann, 'mine', thread);
  await reply(manager, 'We vote tonight', await reply(ben, 'a question', thread));
  expect([await follows(ann, thread), await listOf(ann)]).toEqual([true, ['THREAD We vote tonight']]);
  expect(await listOf(manager)).toEqual(['THREAD a question (read)']);

  await act(ann, 'unfollowThread', thread);
  await reply(ben, 'more', thread);
  expect([await follows(ann, thread), await listOf(ann)]).toEqual([false, []]);
  await reply(ben, 'answer', await reply(ann, 'again', thread));
  expect(await listOf(ann)).toEqual(['THREAD answer']);
});

test('fifty replies make one entry and one push, and the next push waits until the last reply is read', async () => {
  const { manager, ann, ben, post } = await openClub('INVITATION');
  const thread = await post(manager, 'agenda');
  await act(ann, 'followThread', thread);
  const devices = [await subscribeDevice(manager, { threads: true }), await subscribeDevice(ann, { threads: true })];
  let last = await reply(ben, 'reply 1', thread);
  for (const pushes of devices) expect(await pushes()).toEqual(['reply 1']);
  for (let number = 2; number <= 50; number += 1) last = await reply(ben, `reply ${number}`, number % 2 ? thread : last);
  for (const user of [manager, ann]) expect(await listOf(user)).toEqual(['THREAD reply 50', `MENTION The end @${user.handle}`]);
  for (const pushes of devices) expect(await pushes()).toEqual([]);

  await markRead(ann, last);
  await reply(ben, 'later', thread);
  expect([await devices[0]!(), await devices[1]!()]).toEqual([[], ['49 new replies\nreply 2']]);
});

test('clients that do not ask for threads get what they always got', async () => {
  const { manager, ann, ben, post, act: inChannel } = await openClub('OPEN');
  const thread = await post(manager, 'agenda');
  await inChannel(ann, 'setChannelOptions', 'notify: false');
  await act(ann, 'followThread', thread);
  const [url] = site.system.urls;
  const { next } = await readNotificationPage(url, 'after=now');
  const devices = [await subscribeDevice(manager, { threads: false }), await subscribeDevice(ann, { threads: false })];
  const { position } = (await manager.ask('{ notifications { pageInfo { position } } }')).notifications.pageInfo;
  const listen = (user: Member, more: string) =>
    user.listen<Entry>(`notifications(since: "${position}" ${more}) { node { kind isNew post { text } } }`);
  const streams = [listen(manager, ''), listen(manager, 'groupThreads: true'), listen(ann, 'groupThreads: true')];
  await Promise.all(streams.map(({ connected }) => connected));

  const one = await reply(ben, 'one', thread);
  await eventually(() => streams.every(({ entries }) => entries.length === 1), 'the first reply arrives');
  await reply(ben, 'two', one);
  await eventually(() => streams.every(({ entries }) => entries.length >= 2), 'the second reply arrives');
  expect(streams.map(({ entries }) => entries.map(describe))).toEqual([
    ['REPLY one', 'CONVERSATION two'],
    ['THREAD one', 'THREAD two'],
    ['THREAD one', 'THREAD two'],
  ]);
  expect([(await notificationsOf(manager)).slice(0, 2), await notificationsOf(ann)]).toEqual([['CONVERSATION', 'REPLY'], []]);
  const mentions = await manager.ask('{ notifications(only: MENTIONS, groupThreads: true) { edges { node { kind } } } }');
  expect(mentions.notifications.edges).toEqual([{ node: { kind: 'CONVERSATION' } }, { node: { kind: 'REPLY' } }]);
  expect([await ann.app.get('notifications'), (await manager.app.get('notifications')).length]).toEqual([[], 2]);
  const readFeed = async (query: string) =>
    (await readNotificationPage(url, `after=${next}${query}`)).notifications.map(({ kind }) => kind);
  expect([await readFeed(''), await readFeed('&groupThreads=true')]).toEqual([
    ['REPLY', 'CONVERSATION'],
    ['THREAD', 'THREAD'],
  ]);
  expect([await devices[0]!(), await devices[1]!()]).toEqual([['one', 'two'], []]);
});

test('outside channels, following is a choice, and a reply to the viewer stays a notification of its own', async () => {
  const [author, ann, ben] = [await join(), await join(), await join()];
  const thread = await author.post('thread');
  const own = await reply(ann, 'mine', thread);
  await reply(ben, 'before', thread);
  expect([await follows(author, thread), await follows(ann, thread), await listOf(ann)]).toEqual([false, false, []]);
  await act(ann, 'followThread', own);
  expect(await listOf(ann)).toEqual([]);
  await reply(ben, 'to her', own);
  expect(await listOf(ann)).toEqual(['REPLY to her']);
  await reply(ben, 'after', thread);
  await ben.post('for his followers', { inReplyTo: thread.id, visibility: 'FOLLOWERS' });
  expect(await listOf(ann)).toEqual(['THREAD after', 'REPLY to her']);
});

test('a mention notifies by itself, also after unfollowing, and muting silences both until the user follows again', async () => {
  const { ann, ben, post } = await openClub('INVITATION');
  const thread = await post(ann, 'thread');
  const mention = `@${ann.handle} look`;
  await reply(ben, 'one', thread);
  await reply(ben, mention, thread);
  expect(await listOf(ann)).toEqual([`MENTION ${mention}`, 'THREAD one']);
  await act(ann, 'unfollowThread', thread);
  await reply(ben, mention, thread);
  const mentions = [`MENTION ${mention}`, `MENTION ${mention}`];
  expect(await listOf(ann)).toEqual(mentions);
  await act(ann, 'leaveThread', thread);
  await reply(ben, 'two', await reply(ann, 'while muted', thread));
  expect([await follows(ann, thread), await listOf(ann)]).toEqual([false, mentions]);
  await act(ann, 'followThread', thread);
  expect([await follows(ann, thread), await listOf(ann)]).toEqual([true, ['THREAD two', ...mentions]]);
});

test.each<[string, (viewer: Member, author: Member, post: Post) => Promise<unknown>]>([
  ['is deleted', (_, author, post) => act(author, 'deletePost', post)],
  ['is hidden', (viewer, _, post) => act(viewer, 'hideAnswer', post)],
  ['has a muted word', (viewer) => viewer.act('muteWord', 'word: "unwanted"')],
  ['comes from a muted user', (viewer, { handle }) => viewer.act('mute', `handle: "${handle}"`)],
  ['comes from a blocked user', (viewer, { handle }) => viewer.act('block', `handle: "${handle}"`)],
  [
    'comes from a limited user',
    (_, { handle }) => site.mod.act('decide', `handle: "${handle}" measures: [LIMIT] seen: null words: "Stop."`),
  ],
])('if the latest reply %s, the entry shows the one before, and stays read once that is read', async (_, hide) => {
  const { manager, ann, ben, post } = await openClub('INVITATION');
  const thread = await post(ann, 'thread');
  await reply(manager, 'wanted', thread);
  const { edges } = (await ann.ask('{ notifications(groupThreads: true) { edges { cursor } } }')).notifications;
  await hide(ann, ben, await reply(ben, 'unwanted', thread));
  expect(await listOf(ann)).toEqual(['THREAD wanted']);
  await ann.ask(`mutation { markNotificationsRead(upTo: "${edges[0].cursor}") { __typename } }`);
  expect(await listOf(ann)).toEqual(['THREAD wanted (read)']);
});

test('an entry can be marked by its id, even after a reply of its recipient has moved it', async () => {
  const { ann, ben, post } = await openClub('INVITATION');
  const thread = await post(ben, 'thread');
  await act(ann, 'followThread', thread);
  await reply(ben, 'reply', thread);
  const [{ node }] = (await ann.ask('{ notifications(groupThreads: true) { edges { node { id group thread { replyCount } } } } }'))
    .notifications.edges;
  await reply(ann, 'own', thread);
  await ann.ask(`mutation { markNotificationRead(id: "${node.id}") { __typename } }`);
  expect([node.group, node.thread, await listOf(ann)]).toEqual([`THREAD-${thread.id}`, { replyCount: 1 }, ['THREAD reply (read)']]);
  const rest = await ann.ask(`{ notifications(kinds: [THREAD], exceptGroups: ["${node.group}"]) { edges { cursor } } }`);
  expect(rest.notifications.edges).toEqual([]);
});

test('a follower who loses access gets nothing more, and an outsider cannot follow', async () => {
  const { ann, ben, outsider, post, setRole } = await openClub('INVITATION');
  const thread = await post(ann, 'thread');
  const pushes = await subscribeDevice(ann, { threads: true });
  await markRead(ann, await reply(ben, 'before', thread));
  await pushes();
  await setRole(ann, 'NONE');
  await reply(ben, 'after', thread);
  expect([await listOf(ann), await pushes()]).toEqual([[`MENTION The end @${ann.handle}`], []]);
  expect(await outsider.act('followThread', `id: "${thread.id}"`)).toBe('post-not-found');
});

test('threads with few and with many followers are paginated in one order, also after a follower has gone', async () => {
  const [author, ann, leaver] = [await join(), await join(), await join()];
  const threads = [await author.post('a'), await author.post('b'), await author.post('c')] as const;
  const crowd = await Promise.all(Array.from({ length: limits.threadFanOutMax - 1 }, () => join()));
  await Promise.all([...crowd, leaver].map((user) => act(user, 'followThread', threads[1])));
  for (const thread of threads) await act(ann, 'followThread', thread);
  for (const [index, thread] of threads.entries()) await reply(author, `reply ${index}`, thread);
  async function countCopies() {
    await site.system.caughtUp();
    const text = `select from ${live}.followed_threads where thread_id = $1 and latest_reply is not null`;
    return (await site.system.services.database.query({ text, values: [threads[1].id] })).length;
  }
  async function walk(take: 'first' | 'last'): Promise<string[]> {
    const texts: string[] = [];
    for (let from = ''; ;) {
      const page = `notifications(groupThreads: true, ${take}: 1 ${from}) { edges { cursor node { post { text } } } }`;
      const [edge] = (await ann.ask(`{ ${page} }`)).notifications.edges;
      if (edge === undefined) return texts;
      texts.push(edge.node.post.text);
      from = `${take === 'first' ? 'after' : 'before'}: "${edge.cursor}"`;
    }
  }
  const order = ['reply 0', 'reply 1', 'reply 2'];
  expect([await countCopies(), await walk('last'), await walk('first')]).toEqual([0, order, order.toReversed()]);
  await leaver.act('deleteAccount', `password: "${password}"`);
  expect([await countCopies(), await walk('last')]).toEqual([limits.threadFanOutMax, order]);
});
