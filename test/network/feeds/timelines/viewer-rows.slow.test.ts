import { afterAll, beforeAll, expect, test } from 'vitest';
import type { DomainEvent } from '../../../../src/events/event-types.ts';
import type { UserId } from '../../../../src/events/ids.ts';
import { formatPosition } from '../../../../src/events/position.ts';
import { isDeletionInProgress } from '../../../../src/network/feeds/timelines/hydration/queries.ts';
import { unplacedMax } from '../../../../src/network/feeds/timelines/hydration/threads.ts';
import { depths } from '../../../../src/network/feeds/timelines/hydration/viewer-row.ts';
import { changesMax } from '../../../../src/network/feeds/timelines/hydration/viewers.ts';
import type { PostChannel } from '../../../../src/network/model/values/channel.ts';
import { createShutdownStack } from '../../../../src/node/shutdown-stack.ts';
import { silentLogger } from '../../../../src/platform/logger.ts';
import { seededRandom } from '../../../../src/platform/random.ts';
import { oneOf } from '../../../api/graphql/generate-operation.ts';
import { appendedSite, type AppendedSite, type Member, type PostRef } from '../../../support/appended-site.ts';
import { gql } from '../../../support/graphql-client.ts';
import { startRemoteGateway, type RemoteGateway } from '../../../support/remote-gateway.ts';
import { seed } from '../../../support/seeds.ts';
import { sized } from '../../../support/soak.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

// Compares what the hydration cache knows about viewers and threads with PostgreSQL's answers. Neither gateway runs the projection, and each
// request names the position of the last write, so the comparison also checks read-your-writes.

interface Written extends PostRef {
  readonly threadId: PostRef['postId'];
  readonly channel: PostChannel | undefined;
}

const random = seededRandom(seed);
const stack = createShutdownStack(silentLogger);
let system: WholeSystem;
let site: AppendedSite;
let fast: RemoteGateway, plain: RemoteGateway;
let ada: Member, ben: Member;
let cleo: UserId;
let channels: PostChannel[];
let posts: Written[] = [];

beforeAll(async () => {
  system = await startWholeSystem();
  await system.setRegistration('OPEN');
  site = appendedSite(system);
  [ada, ben, cleo] = [await site.register('ada'), await site.register('ben'), (await site.register('cleo')).id];
  channels = [{ id: await site.createChannel('open', 'OPEN'), open: true }, { id: await site.createChannel('private', 'APPROVAL') }];
  for (const { id } of channels) for (const user of [ada.id, ben.id, cleo]) await site.join(user, id);
  await site.append(cleo, { type: 'AccountLocked' });
  await site.likeNewPosts(ada.id, ben.id, depths[0]);
  [fast, plain] = [await startRemoteGateway(system, stack, 64), await startRemoteGateway(system, stack, 0)];
  await eventually(async () => (await read(fast, ada)) && fast.statements.includes('known-people'), 'the index is loaded');
});
afterAll(async () => {
  await stack.stop();
  await system?.stop();
});

const document = `query ($ids: [ID!]!, $atLeast: Position) {
  user(handle: "cleo", atLeast: $atLeast) { viewerRequested viewerFollows }
  posts(ids: $ids, atLeast: $atLeast) { id likeCount reactions { emoji count } viewerReaction viewerLikes viewerReposted viewerBookmarked viewerFollowsThread channel { viewerRole }
    threadActivity { threadId replyCount isLocked isUnread unreadReplyIds firstPost { id } } } }`;

async function read({ url }: RemoteGateway, viewer: Member | undefined, shown: readonly PostRef[] = posts) {
  const atLeast = formatPosition((await system.node.log.tail())!.position);
  return gql(url, document, { ids: shown.map(({ postId }) => postId), atLeast }, viewer?.token);
}

async function compare(after: string, viewers = [ada, ben, undefined], shown: readonly PostRef[] = posts): Promise<void> {
  for (const viewer of viewers) {
    const [found, expected] = await Promise.all([read(fast, viewer, shown), read(plain, viewer, shown)]);
    expect(found, after).toEqual(expected);
  }
}

const anyUser = () => oneOf([ada.id, ben.id, cleo], random);
const anyViewer = () => oneOf([ada.id, ben.id], random);

/** Half of the ids are below those that Ada's row has at first. */
async function write(parent: Written | undefined, author = anyUser()): Promise<Written> {
  const channel = parent ? parent.channel : oneOf([undefined, undefined, ...channels], random);
  const details = channel ? { channel } : oneOf([undefined, undefined, { visibility: 'followers' as const }], random);
  const post = await site.post(author, {
    ...(random.float() < 0.5 && { postId: site.idAt(Date.UTC(2024, 0)) }),
    ...(parent && { inReplyTo: { postId: parent.postId, authorId: parent.authorId } }),
    ...(details && { details }),
  });
  posts.push({ ...post, threadId: parent?.threadId ?? post.postId, channel });
  return posts.at(-1)!;
}

const either = (user: UserId, fields: object, ...types: DomainEvent['type'][]) =>
  site.append(user, { type: oneOf(types, random), ...fields } as DomainEvent);

/** The event that undoes an earlier step. */
let pending: (readonly [UserId, DomainEvent])[] = [];
const deleted = new Set<string>();

async function untilUndone(user: UserId, events: [DomainEvent, ...DomainEvent[]], undo: DomainEvent): Promise<void> {
  if (pending.some(([other, { type }]) => other === user && type === undo.type)) return;
  await site.append(user, ...events);
  pending.push([user, undo]);
}

const steps: Record<string, (post: Written) => Promise<unknown>> = {
  reply: (post) => write(post),
  'two replies': async (post) => write(await write(post)),
  like: ({ postId, authorId }) => either(anyViewer(), { postId, authorId }, 'PostLiked', 'PostLiked', 'PostUnliked'),
  react: ({ postId, authorId }) => either(anyViewer(), { postId, authorId, emoji: oneOf(['❤️', '👍', '🎉', '🐦'], random) }, 'PostLiked'),
  repost: ({ postId, authorId }) => either(anyViewer(), { postId, authorId }, 'PostReposted', 'PostReposted', 'RepostUndone'),
  bookmark: ({ postId }) => either(anyViewer(), { postId }, 'PostBookmarked', 'BookmarkRemoved'),
  'follow a thread': ({ threadId }) => either(anyViewer(), { threadId }, 'ThreadFollowed', 'ThreadUnfollowed'),
  'mute a thread': ({ threadId }) => either(anyViewer(), { postId: threadId }, 'ThreadLeft', 'ThreadRejoined'),
  lock: ({ threadId, authorId }) =>
    either(authorId, { threadId, authority: oneOf(['MANAGER', 'STAFF'], random) }, 'ThreadLocked', 'ThreadUnlocked'),
  request: () => either(anyViewer(), { followeeId: cleo }, 'UserFollowed', 'UserFollowed', 'UserUnfollowed'),
  answer: () => either(cleo, { followerId: anyViewer() }, 'FollowerAccepted', 'FollowerRemoved'),
  leave: () => either(anyViewer(), { followeeId: oneOf(channels, random).id }, 'UserUnfollowed'),
  rejoin: () => site.join(anyViewer(), oneOf(channels, random).id),
  ban: () => untilUndone(channels[0]!.id, [{ type: 'UserBlocked', blockedId: ben.id }], { type: 'UserUnblocked', blockedId: ben.id }),
  suspend: () => untilUndone(oneOf([cleo, channels[1]!.id], random), [{ type: 'AccountSuspended' }], { type: 'AccountRestored' }),
  async delete({ postId, authorId }) {
    if (deleted.has(postId)) return;
    deleted.add(postId);
    if (random.float() < 0.5) return site.append(authorId, { type: 'PostDeleted', postId });
    const removal = { postId, authority: 'STAFF' } as const;
    const deletion = { type: 'PostDeleted', postId, byOperator: true, restorable: true } as const;
    await untilUndone(authorId, [{ type: 'PostRemoved', ...removal }, deletion], { type: 'PostRestored', ...removal });
  },
  undo: async () => pending.length > 0 && site.append(...pending.shift()!),
};

async function undoAll(): Promise<void> {
  for (const each of pending) await site.append(...each);
  pending = [];
}

test(`both gateways agree after random events, with concurrent reads (STARLING_SEED=${seed})`, async () => {
  for (let round = 0; round < sized(3, { soak: 40 }); round += 1) {
    posts = [];
    for (let count = 0; count < 4; count += 1) await write(await write(undefined));
    const names = [...Object.keys(steps), ...Object.keys(steps)].map((name) => [random.float(), name] as const);
    for (const [, name] of names.toSorted(([a], [b]) => a - b)) {
      await Promise.all([read(fast, ada, [oneOf(posts, random)]), steps[name]!(oneOf(posts, random))]);
      await compare(`${name} in round ${round}`, [ada, oneOf([ben, undefined], random)]);
    }
    await undoAll();
    await compare(`round ${round}`);
  }
});

test('a thread changes its size although only its first post is cached', async () => {
  const first = await site.post(ben.id);
  const reply = await site.post(ben.id, { inReplyTo: first });
  await compare('a reply', [ada], [first]);
  await site.post(ben.id, { inReplyTo: await site.post(ben.id, { inReplyTo: reply }) });
  await compare('deeper replies', [ada], [first]);
  await site.append(ben.id, { type: 'PostDeleted', postId: reply.postId });
  await compare('a deletion', [ada], [first]);

  let inReplyTo = await site.post(ben.id, { inReplyTo: first });
  await compare('another reply', [ada], [first]);
  await site.post(ben.id, { inReplyTo });
  inReplyTo = await site.post(ben.id);
  for (let count = 0; count < unplacedMax; count += 50) {
    const replies = Array.from(
      { length: 50 },
      () => ({ type: 'PostCreated', postId: site.idAt(Date.now()), text: '…', inReplyTo }) as const,
    );
    await site.append(ben.id, replies[0]!, ...replies.slice(1));
  }
  await compare('more replies than the cache remembers', [ada], [first]);
});

test('a row that has had too many changes is read again', async () => {
  await compare('the past', [ben]);
  fast.statements.length = 0;
  await site.likeNewPosts(ben.id, ada.id, changesMax + 1);
  await compare('many likes', [ben]);
  expect(fast.statements).toContain('known-viewers');
});

test('both gateways agree after an account that wrote in threads was deleted', async () => {
  posts = [];
  await write(await write(await write(undefined, ada.id), cleo), ada.id);
  await write(await write(undefined, cleo), ada.id);
  await compare('the replies');
  await site.append(cleo, { type: 'AccountDeleted' });
  await system.caughtUp();
  await eventually(async () => !(await isDeletionInProgress(system.node.readSide!.database)), 'its rows are gone');
  const agree = async () => JSON.stringify(await read(fast, ada)) === JSON.stringify(await read(plain, ada));
  await eventually(agree, 'the cache has been refreshed', 5_000);
  await compare('the deletion');
});
