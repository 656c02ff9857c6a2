import { afterAll, beforeAll, expect, test } from 'vitest';
import type { UserId } from '../../../src/events/ids.ts';
import { depths } from '../../../src/network/feeds/timelines/hydration/viewer-row.ts';
import { threadQuery } from '../../../web/site/content/threads/operations.generated.ts';
import { notificationsQuery } from '../../../web/site/feeds/notifications/operations.generated.ts';
import { homeQuery } from '../../../web/site/feeds/timelines/operations.generated.ts';
import { appendedSite, type AppendedSite, type Member, type PostRef } from '../../support/appended-site.ts';
import { directWrites } from '../../support/direct-writes.ts';
import { gql } from '../../support/graphql-client.ts';
import { recordStatements, statementsOfEveryRound } from '../../support/statements.ts';
import { eventually } from '../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../support/whole-system.ts';

// Names every statement that the website's home page, thread page and notifications need once the gateway has shown them before. If a new
// field makes a test fail, serve it from the hydration cache. The tests add to one site, so their order matters.

interface Shown {
  readonly channel: { readonly viewerRole: string } | null;
}

let system: WholeSystem;
let site: AppendedSite;
let ada: Member;
let ben: UserId, cleo: UserId, dora: UserId;
let root: PostRef, reply: PostRef;

const send = (document: string, variables: object = {}) => gql(system.urls[0], document, variables, ada.token);
const openHome = async () => (await send(homeQuery, { first: 20 })).page;
const nodesOfHome = async (): Promise<Shown[]> => (await openHome()).grouped.map(({ node }: { node: Shown }) => node);
const openNotifications = () => send(notificationsQuery, { first: 20 });
const statementsOfHome = () => statementsOfEveryRound(system, openHome);

async function statementsOfThread({ postId }: PostRef): Promise<string[]> {
  await system.caughtUp();
  const { url } = (await send(`{ post(id: "${postId}") { url } }`)).post;
  return statementsOfEveryRound(system, async () => expect((await send(threadQuery, { url, first: 50 })).postByUrl.id).toBe(postId));
}

async function expectNoStatements(): Promise<void> {
  expect(await statementsOfHome()).toEqual([]);
  expect(await statementsOfEveryRound(system, openNotifications)).toEqual([]);
  for (const post of [root, reply]) expect(await statementsOfThread(post)).toEqual([]);
}

beforeAll(async () => {
  system = await startWholeSystem();
  await system.setRegistration('OPEN');
  site = appendedSite(system);
  ada = await site.register('ada');
  [ben, cleo, dora] = [(await site.register('ben')).id, (await site.register('cleo')).id, (await site.register('dora')).id];
  await site.append(ada.id, { type: 'UserFollowed', followeeId: ben });
  root = await site.post(ben, { text: 'Gulls, @ada?' });
  reply = await site.post(ben, { inReplyTo: await site.post(cleo, { inReplyTo: root }) });
  await site.post(ben, { details: { quote: await site.post(cleo), visibility: 'followers' } });
  await site.append(ben, { type: 'PostReposted', ...(await site.post(dora)) });
  await site.append(ada.id, { type: 'PostLiked', ...root }, { type: 'PostBookmarked', postId: reply.postId });
  await eventually(async () => !(await recordStatements(system, openHome)).some((name) => name.startsWith('home')), 'the index is loaded');
});
afterAll(() => system?.stop());

test('replies, mentions, quotes, reposts and reactions need no statement', async () => {
  expect(await nodesOfHome()).toContainEqual(expect.objectContaining({ id: root.postId, viewerReaction: expect.any(String) }));
  await expectNoStatements();
});

test('a home page without replies needs no statement', async () => {
  expect(await statementsOfEveryRound(system, () => send(homeQuery, { first: 20, replies: false }))).toEqual([]);
});

test('reactions with an emoji need no statement, even right after they have changed', async () => {
  const query = '{ homeTimeline { edges { node { id likeCount viewerReaction reactions { emoji count } } } } }';
  const read = async () =>
    (await send(query)).homeTimeline.edges.find(({ node }: { node: { id: string } }) => node.id === root.postId).node;
  await site.append(cleo, { type: 'PostLiked', ...root, emoji: '🎉' });
  expect(await statementsOfEveryRound(system, read)).toEqual([]);
  await site.append(ada.id, { type: 'PostLiked', ...root, emoji: '🎉' });
  await system.caughtUp();
  const expected = { id: root.postId, likeCount: 2, viewerReaction: '🎉', reactions: [{ emoji: '🎉', count: 2 }] };
  const statements = await recordStatements(system, () => expect.poll(read).toEqual(expected));
  expect(statements.filter((name) => name.startsWith('known-') || name === 'marks')).toEqual([]);
  await expectNoStatements();
});

test('filters, mutes and blocks need no statement', async () => {
  const [muted, blocked] = [(await site.register('muted')).id, (await site.register('blocked')).id];
  for (const author of [muted, blocked]) await site.post(author, { inReplyTo: root });
  await site.append(ada.id, { type: 'UserMuted', mutedId: muted }, { type: 'UserBlocked', blockedId: blocked });
  await site.append(ada.id, { type: 'WordMuted', word: 'terns', until: null }, { type: 'ThreadLeft', postId: root.postId });
  await site.post(ben, { text: 'Terns' });
  await expectNoStatements();
});

test('private accounts need no statement, although others wait for their approval', async () => {
  for (const user of [ada.id, cleo]) await site.append(user, { type: 'AccountLocked' });
  for (const followeeId of [ada.id, cleo]) await site.append(dora, { type: 'UserFollowed', followeeId });
  await site.post(ada.id, { inReplyTo: root });
  await expectNoStatements();
});

test('a member with more likes than a first visit reads needs no statement', async () => {
  await site.likeNewPosts(ada.id, dora, depths[1] + 1);
  // This discards the cache.
  await site.append(dora, { type: 'AccountUnlocked' });
  await system.caughtUp();
  expect(await recordStatements(system, openHome)).toContain('marks');
  await expectNoStatements();
  expect(await nodesOfHome()).toContainEqual(expect.objectContaining({ id: root.postId, viewerReaction: expect.any(String) }));
});

test('a home page with channels needs no statement, and their threads need one for the read markers', async () => {
  const posts: PostRef[] = [];
  for (const access of ['OPEN', 'APPROVAL', 'INVITATION'] as const) {
    const id = await site.createChannel(access, access);
    for (const member of [ada.id, ben]) await site.join(member, id);
    const details = { channel: { id, ...(access === 'OPEN' && { open: true as const }) } };
    const first = await site.post(ben, { details });
    posts.push(first, await site.post(ben, { details, inReplyTo: first }));
    await site.append(id, { type: 'ThreadLocked', threadId: first.postId, authority: 'MANAGER', channelId: id });
  }
  expect(await statementsOfHome()).toEqual([]);
  expect((await nodesOfHome()).filter(({ channel }) => channel?.viewerRole === 'MEMBER')).toContainEqual(
    expect.objectContaining({ threadActivity: { replyCount: 1, isLocked: true } }),
  );
  // Unread posts are also checked against the viewer's filters.
  expect(await statementsOfThread(posts[0]!)).toEqual(['posts', 'unread-in-threads']);
  await send('mutation { markAllChannelsRead { userErrors { code } } }');
  for (const post of posts) expect(await statementsOfThread(post)).toEqual(['unread-in-threads']);
});

test('a followed thread needs one statement for the read markers', async () => {
  const followed = await site.post(ben);
  await site.append(ada.id, { type: 'ThreadFollowed', threadId: followed.postId });
  expect(await statementsOfThread(followed)).toEqual(['unread-in-threads']);
});

test('a thread with a deleted reply needs one statement, to look for a removal', async () => {
  const first = await site.post(ben);
  await site.append(ben, { type: 'PostDeleted', postId: (await site.post(ben, { inReplyTo: first })).postId });
  expect(await statementsOfThread(first)).toEqual(['removals']);
});

test('the page of a post by an account that has yet to approve the viewer needs one statement', async () => {
  const own = await site.post(cleo);
  await site.append(ada.id, { type: 'UserFollowed', followeeId: cleo });
  expect(await statementsOfThread(own)).toEqual(['relations']);
  await site.append(ada.id, { type: 'UserUnfollowed', followeeId: cleo });
  expect(await statementsOfThread(own)).toEqual([]);
});

test('a thread in an open channel needs one more statement for the role of a viewer who has not joined', async () => {
  const id = await site.createChannel('Others', 'OPEN');
  await site.join(ben, id);
  const post = await site.post(ben, { details: { channel: { id, open: true } } });
  expect(await statementsOfThread(post)).toEqual(['channel-memberships', 'unread-in-threads']);
});

test('remote posts need two statements, for what their authors forbid and for their servers’ counts', async () => {
  const writes = directWrites(system.node);
  await writes.addRemoteUser('erin');
  await writes.post('erin@remote.example', { inReplyTo: reply });
  expect(await statementsOfThread(reply)).toEqual(['forbidden-interactions', 'remote-counts']);
});

test('polls need one statement for their votes', async () => {
  const poll = { options: ['yes', 'no'], endsAt: Date.UTC(2100, 0), seconds: 3_600 };
  for (const author of [ada.id, ben]) await site.post(author, { details: { poll } });
  expect(await statementsOfHome()).toEqual(['tallies']);
});
