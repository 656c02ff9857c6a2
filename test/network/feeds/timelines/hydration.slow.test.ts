import { afterAll, beforeAll, expect, test } from 'vitest';
import type { DomainEvent } from '../../../../src/events/event-types.ts';
import { userIdOf, userStreamOf, type UserId } from '../../../../src/events/ids.ts';
import type { AccountKey } from '../../../../src/platform/handle.ts';
import { formatPosition } from '../../../../src/events/position.ts';
import { silentLogger } from '../../../../src/platform/logger.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import { newPostId, type PostId } from '../../../../src/network/model/values/post-id.ts';
import type { PostCreated } from '../../../../src/network/content/posts/events.ts';
import { isDeletionInProgress } from '../../../../src/network/feeds/timelines/hydration/queries.ts';
import { depths } from '../../../../src/network/feeds/timelines/hydration/viewer-row.ts';
import { cachedRepliesMax } from '../../../../src/network/feeds/timelines/hydration/thread-links.ts';
import { IndexedHydrationCache } from '../../../../src/network/feeds/timelines/hydration/cache.ts';
import { loadTimelineIndex } from '../../../../src/network/feeds/timelines/memory/load.ts';
import { TimelineIndex } from '../../../../src/network/feeds/timelines/memory/timeline-index.ts';
import { createShutdownStack } from '../../../../src/node/shutdown-stack.ts';
import { notifySwap } from '../../../../src/projections/runner/checkpoints.ts';
import { seededRandom } from '../../../../src/platform/random.ts';
import { homeQuery } from '../../../../web/site/feeds/timelines/operations.generated.ts';
import { threadQuery } from '../../../../web/site/content/threads/operations.generated.ts';
import { notificationsQuery } from '../../../../web/site/feeds/notifications/operations.generated.ts';
import { tokenOf } from '../../../support/lived-in/log-in.ts';
import { sized } from '../../../support/soak.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';
import { oneOf } from '../../../api/graphql/generate-operation.ts';
import { seed } from '../../../support/seeds.ts';
import { startRemoteGateway, type RemoteGateway } from '../../../support/remote-gateway.ts';

// Compares two gateways. `fast` uses in-memory timelines, the hydration cache and compiled operations. `plain` uses PostgreSQL and standard
// GraphQL execution.

const random = seededRandom(seed);
const page = homeQuery.replace('viewerMutes', 'viewerMutes followsViewer requestedViewer postCount followerCount followingCount');
/** A document with a directive is never compiled. */
const plainPage = page.replace('startsGroup', 'startsGroup @skip(if: false)');

const stack = createShutdownStack(silentLogger);
const tokens = new Map<UserId, string>();
let system: WholeSystem;
let fast: RemoteGateway;
let plain: typeof fast;
let ada: UserId, ben: UserId, cleo: UserId, iris: UserId, jack: UserId;

beforeAll(async () => {
  system = await startWholeSystem({ livedIn: true });
  [fast, plain] = [await startRemoteGateway(system, stack, 64), await startRemoteGateway(system, stack, 0)];
  const idOf = (handle: string) => userIdOf(handle as AccountKey, system.node.log.namespace);
  [ada, ben, cleo, iris, jack] = [idOf('ada'), idOf('ben'), idOf('cleo'), idOf('iris'), idOf('jack')];
  for (const handle of ['ada', 'ben']) tokens.set(idOf(handle), await tokenOf(system.urls[0], handle));
  for (const viewer of [ada, ben]) await append(viewer, { type: 'UserFollowed', followeeId: cleo });
  await append(cleo, { type: 'AccountUnlocked' });
});
afterAll(async () => {
  await stack.stop();
  await system?.stop();
});

async function append(user: UserId, event: DomainEvent, ...more: DomainEvent[]) {
  const { log, clock } = system.node;
  const stream = userStreamOf(user);
  return (await log.append(stream, await log.head(stream), { events: [event, ...more], time: Math.round(clock.now()) })).position;
}

async function post(authorId: UserId, more: Partial<PostCreated> = {}) {
  const postId = newPostId(system.node.clock, random);
  await append(authorId, { type: 'PostCreated', postId, text: oneOf(['plain', '"海" 🌊\n', 'é'], random), ...more });
  newestPosts.push(postId);
  return { postId, authorId };
}

async function ask({ url }: typeof fast, viewer: UserId | null, query: string, variables: object = {}): Promise<string> {
  const atLeast = formatPosition((await system.node.log.tail())!.position);
  const response = await fetch(`${url}/graphql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', ...(viewer && { authorization: `Bearer ${tokens.get(viewer)}` }) },
    body: JSON.stringify({ query, variables: { ...variables, atLeast }, extensions: { atLeast } }),
  });
  return Buffer.from(await response.arrayBuffer()).toString('latin1');
}

const read = (gateway: typeof fast, viewer: UserId, first: number) => ask(gateway, viewer, gateway === plain ? plainPage : page, { first });

/** `singles` queries these posts and their authors individually. */
const newestPosts: PostId[] = [];
function singles(): string {
  const posts = newestPosts
    .slice(-12)
    .map((id, at) => `p${at}: post(id: "${id}", atLeast: $atLeast) { ...Single linesBelow(first: 9) { id } }`);
  const users = ['cleo', 'iris', 'jack', 'nobody'].map((handle) => `${handle}: user(handle: "${handle}", atLeast: $atLeast) { ...Person }`);
  return `query ($atLeast: Position) { ${[...posts, ...users].join(' ')} }
    fragment Single on Post { text likeCount reactions { emoji count } viewerReaction repostCount replyCount viewerLikes viewerBookmarked inReplyTo { id } author { name } }
    fragment Person on User { name locked postCount followerCount followingCount viewerFollows viewerBlocks viewerMutes followsViewer
      viewerMutesUntil viewerFollowOptions { notify hideReposts } }`;
}

async function compare(after: string, viewers = [ada], first = 6) {
  for (const viewer of viewers) {
    const [found, expected] = await Promise.all([read(fast, viewer, first), read(plain, viewer, first)]);
    expect(expected).toMatch(/^\{"data":\{"page":.*\}\}\}\}$/s);
    if (found !== expected) expect(JSON.parse(found), after).toEqual(JSON.parse(expected));
    expect(found, after).toBe(expected);
    await compareQuery(after, viewer, notificationsQuery, { first });
  }
  for (const viewer of [...viewers, null]) {
    await compareQuery(after, viewer, singles());
    for (const url of threadUrls) await compareQuery(after, viewer, threadQuery, { url, first: 20 });
  }
}

async function compareQuery(after: string, viewer: UserId | null, query: string, variables?: object) {
  const [found, expected] = await Promise.all(
    [fast, plain].map(async (gateway) => JSON.parse(await ask(gateway, viewer, query, variables))),
  );
  expect(expected.errors).toBeUndefined();
  expect(found, after).toEqual(expected);
}

/** `compare` opens these threads. */
let threadUrls: string[] = [];

async function urlOf({ postId }: { readonly postId: PostId }): Promise<string> {
  return JSON.parse(await ask(plain, ada, `{ post(id: "${postId}") { url } }`)).data.post.url;
}

const withoutStatements = (first = 6) =>
  eventually(async () => {
    fast.statements.length = 0;
    await read(fast, ada, first);
    return fast.statements.length === 0;
  }, 'a page needs no statement');

/** Creates entries by Cleo that reply to, quote and repost posts by Iris and Jack. Returns sequences of events that affect them. */
async function setScene(): Promise<(readonly [UserId, DomainEvent])[][]> {
  for (const followeeId of [iris, jack]) await append(ada, { type: 'UserUnfollowed', followeeId });
  const addReplies = async (inReplyTo: { postId: PostId; authorId: UserId }) => post(cleo, { inReplyTo: await post(cleo, { inReplyTo }) });
  const top = await post(jack);
  const open = await post(iris, { inReplyTo: top });
  const aside = await post(jack, { inReplyTo: open });
  const reply = await addReplies(open);
  const toAda = await post(iris, { inReplyTo: await post(ada, { inReplyTo: aside }) });
  const restricted = await post(iris, { inReplyTo: top, details: { visibility: 'followers' } });
  threadUrls = await Promise.all([top, open, reply].map(urlOf));
  await addReplies(await post(iris, { details: { visibility: 'followers' } }));
  await addReplies(await post(iris, { text: 'for @ada and @jack', details: { visibility: 'followers' } }));
  const quote = await post(cleo, { details: { quote: top } });
  await append(cleo, { type: 'PostReposted', ...open });
  const by = (user: UserId, fields: object, ...types: DomainEvent['type'][]) =>
    types.map((type) => [user, { type, ...fields } as DomainEvent] as const);
  const newName = userIdOf('iris.b' as AccountKey, system.node.log.namespace);
  const follows = by(ada, { followeeId: iris }, 'UserFollowed');
  return [
    by(ada, open, 'PostLiked', 'PostLiked', 'PostUnliked', 'PostUnliked'),
    by(ben, reply, 'PostLiked', 'PostUnliked'),
    ...['👍', '🎉', '❤️', '👍'].map((emoji) => by(ada, { ...open, emoji }, 'PostLiked')),
    by(ada, open, 'PostLiked', 'PostUnliked', 'PostLiked', 'PostUnliked'),
    by(ada, reply, 'PostReposted', 'RepostUndone'),
    by(ada, { postId: quote.postId }, 'PostBookmarked', 'BookmarkRemoved'),
    by(ada, { followeeId: iris }, 'UserFollowed', 'UserUnfollowed'),
    by(ada, { mutedId: jack }, 'UserMuted', 'UserUnmuted'),
    by(ada, { mutedId: iris, until: Date.UTC(2100, 0) }, 'UserMuted', 'MuteTimed', 'UserUnmuted'),
    ...(['hideReposts', 'notify'] as const).map((option) =>
      by(ada, { followeeId: jack, option, on: true }, 'UserFollowed', 'FollowOptionChosen', 'UserUnfollowed'),
    ),
    by(ada, { blockedId: jack }, 'UserBlocked', 'UserUnblocked'),
    [...follows, ...by(iris, { blockedId: ada }, 'UserBlocked', 'UserUnblocked')],
    by(jack, { blockedId: cleo }, 'UserBlocked', 'UserUnblocked'),
    [...by(iris, {}, 'AccountLocked'), ...follows, ...by(iris, { followerId: ada }, 'FollowerAccepted', 'FollowerRemoved')],
    by(iris, {}, 'AccountUnlocked'),
    by(iris, {}, 'AccountLimited', 'AccountUnlimited'),
    by(jack, {}, 'AccountSuspended', 'AccountRestored'),
    by(jack, { postId: open.postId }, 'AnswerHidden', 'AnswerUnhidden'),
    by(cleo, { name: `Cleo ${random.float()}` }, 'ProfileChanged'),
    [
      ...by(iris, { version: 1, handle: 'iris.b', nameId: newName, former: 'iris', formerId: iris }, 'HandleChanged'),
      ...by(iris, { version: 2, handle: 'iris', nameId: iris, former: 'iris.b', formerId: newName }, 'HandleChanged'),
      ...by(iris, { nameId: newName }, 'HandleForgotten'),
    ],
    by(jack, { postId: top.postId, number: 1, text: 'edited' }, 'PostEdited'),
    by(cleo, { postId: reply.postId, number: 1, text: 'edited too' }, 'PostEdited'),
    by(jack, { postId: newPostId(system.node.clock, random), text: 'one more', inReplyTo: open }, 'PostCreated'),
    by(jack, { postId: newPostId(system.node.clock, random), parentId: open.postId, isRestricted: false }, 'DeletedReplyLinked'),
    by(ada, { postId: toAda.postId }, 'AnswerHidden'),
    by(iris, { postId: toAda.postId }, 'ReplyDetached'),
    by(iris, { postId: restricted.postId }, 'PostDeleted'),
    by(jack, { postId: quote.postId }, 'QuoteRevoked'),
    by(jack, { postId: aside.postId }, 'PostDeleted'),
    by(jack, { postId: top.postId }, 'PostDeleted'),
  ];
}

test('both gateways return a byte-identical page after each kind of change', async () => {
  const sequences = await setScene();
  await withoutStatements();
  await compare('the past', [ada, ben], 20);
  for (const [user, event] of sequences.flat()) {
    await append(user, event);
    await compare(event.type);
  }
});

test(`both gateways agree after changes in random order, with concurrent reads (STARLING_SEED=${seed})`, async () => {
  for (let round = 0; round < sized(1, { soak: 20 }); round += 1) {
    let sequences = await setScene();
    for (let step = 1; sequences.length > 0; step += 1) {
      const [user, event] = oneOf(sequences, random).shift()!;
      sequences = sequences.filter((sequence) => sequence.length > 0);
      await Promise.all([read(fast, ada, 6), append(user, event)]);
      if (step % 4 === 0) await compare(`step ${step} of round ${round}`, [ada, ben]);
    }
  }
});

test('a cached post without replies, and its author, need no query', async () => {
  const { postId } = await post(cleo);
  const query = `query ($atLeast: Position) { post(id: "${postId}", atLeast: $atLeast) { text viewerLikes linesBelow(first: 9) { id } }
    user(handle: "cleo") { followerCount viewerFollows } }`;
  await eventually(async () => {
    fast.statements.length = 0;
    expect(JSON.parse(await ask(fast, ada, query)).data).toMatchObject({ post: { linesBelow: [] }, user: { viewerFollows: true } });
    return fast.statements.length === 0;
  }, 'they need no statement');
});

test('a new post by a cached author needs no query for either', async () => {
  await withoutStatements();
  fast.statements.length = 0;
  const { postId } = await post(cleo);
  const query = `query ($atLeast: Position) { post(id: "${postId}", atLeast: $atLeast) { text likeCount author { postCount } } }`;
  expect(await ask(fast, ada, query)).toBe(await ask(plain, ada, query));
  expect(await read(fast, ada, 6)).toContain(postId);
  expect(fast.statements.filter((name) => name.startsWith('known-'))).toEqual([]);
  await compare('a new post');
});

test('a post is counted once, even if its author was cached after the read model had applied it', async () => {
  const { log, readSide, clock } = system.node;
  const cache = new IndexedHydrationCache(readSide!.database, log, new TimelineIndex(null, undefined), clock);
  const event = { type: 'PostCreated', postId: newPostId(clock, random), text: 'early' } as const;
  const position = await append(cleo, event);
  await readSide!.caughtUp.waitFor(['network'], position, 5_000);
  const { postCount } = (await cache.user(cleo))!;
  cache.apply(event, cleo, position, clock.now());
  expect((await cache.user(cleo))!.postCount).toBe(postCount);
});

test('a like needs no query, and is counted once even if the count was cached after the read model had applied it', async () => {
  const target = await post(cleo);
  await withoutStatements(1);
  const { log, readSide, clock } = system.node;
  const { database } = readSide!;
  const late = new IndexedHydrationCache(database, log, new TimelineIndex(null, undefined), clock);
  const { row } = (await late.uncheckedPost(target.postId))!;
  await late.viewer(ada);
  const event = { type: 'PostLiked', ...target } as const;
  const position = await append(ada, event);
  expect(await read(fast, ada, 1)).toMatch(/"likeCount":1,"reactions":\[\{"emoji":("[^"]+"),"count":1\}\],"viewerReaction":\1/);
  expect(fast.statements.filter((name) => name.startsWith('known-'))).toEqual([]);
  await late.withCounts(row);
  late.apply(event, ada, position, clock.now());
  expect(await late.withCounts(row)).toMatchObject({ likeCount: 1 });
});

test('a thread that was opened before needs no query, unless the page exceeds the cached replies', async () => {
  const root = await post(ada);
  for (let count = 0; count <= cachedRepliesMax; count += 1) await post(iris, { inReplyTo: root });
  const url = await urlOf(root);
  for (const first of [cachedRepliesMax + 1, cachedRepliesMax + 1, 3]) await compareQuery('many replies', ada, threadQuery, { url, first });
  fast.statements.length = 0;
  await compareQuery('many replies', ada, threadQuery, { url, first: cachedRepliesMax });
  const names = fast.statements.filter((name) => /^(known-|post|thread-|descendants|unread-)/.test(name));
  expect(names).toEqual([]);
});

test('a follow of a private account is a request, whenever the gateway learned that the account is private', async () => {
  const [nora, milo] = ['nora', 'milo'].map((handle) => userIdOf(handle as AccountKey, system.node.log.namespace)) as [UserId, UserId];
  for (const followeeId of [nora, milo]) await append(ben, { type: 'UserUnfollowed', followeeId });
  const query = '{ nora: user(handle: "nora") { viewerFollows } milo: user(handle: "milo") { viewerFollows } }';
  const unfollowed = { nora: { viewerFollows: false }, milo: { viewerFollows: false } };
  await append(nora, { type: 'AccountLocked' });
  await system.caughtUp();
  const later = await startRemoteGateway(system, stack, 64);
  await eventually(async () => (await ask(later, ben, query)) && later.statements.includes('known-people'), 'its index is loaded');
  await append(ben, { type: 'UserFollowed', followeeId: nora });
  for (const gateway of [fast, later]) expect(JSON.parse(await ask(gateway, ben, query)).data).toEqual(unfollowed);
  // Concurrent appends reach the gateways in one batch.
  await Promise.all([append(milo, { type: 'AccountLocked' }), append(ben, { type: 'UserFollowed', followeeId: milo })]);
  await compareQuery('a lock and a follow', ben, query);
});

test('a follower is counted once, and only if the follow takes effect', async () => {
  const [follow, unfollow] = [
    { type: 'UserFollowed', followeeId: iris },
    { type: 'UserUnfollowed', followeeId: iris },
  ] as const;
  await append(iris, { type: 'AccountUnlocked' });
  const obstacles: [DomainEvent, DomainEvent][] = [
    [
      { type: 'UserBlocked', blockedId: ben },
      { type: 'UserUnblocked', blockedId: ben },
    ],
    [{ type: 'AccountLocked' }, { type: 'AccountUnlocked' }],
  ];
  async function followTwice(name: string): Promise<void> {
    const commits: [DomainEvent, ...DomainEvent[]][] = [[unfollow], [follow], [follow], [unfollow], [follow, follow], [unfollow]];
    for (const events of commits) {
      await append(ben, ...events);
      await compareQuery(`${events.map(({ type }) => type).join()} with ${name}`, ada, '{ user(handle: "iris") { followerCount } }');
    }
  }
  await followTwice('no obstacle');
  for (const [start, end] of obstacles) {
    await append(iris, start);
    await followTwice(start.type);
    await append(iris, end);
  }
});

test('a cache that has not seen an unfollow does not judge a followers-only reply that came after it', async () => {
  const root = await post(ada);
  await append(ben, { type: 'UserFollowed', followeeId: iris });
  await system.caughtUp();
  const { log, readSide, clock } = system.node;
  const { database } = readSide!;
  const index = await database.transaction({}, (db) => loadTimelineIndex(db, log, 64e6));
  expect(index.relations.follows(ben, iris)).toBe(true);
  await append(ben, { type: 'UserUnfollowed', followeeId: iris });
  const reply = await post(iris, { inReplyTo: root, details: { visibility: 'followers' } });
  await system.caughtUp();
  const { threads } = new IndexedHydrationCache(database, log, index, clock);
  expect(await threads.line(ben, reply.postId)).toBeUndefined();
  expect(await threads.descendantIds(ben, root.postId, 5)).toBeUndefined();
});

test('both gateways agree on replies that form a cycle, or that break the reply controls', async () => {
  const first = { postId: newPostId({ ...system.node.clock, now: () => Date.UTC(2024, 0) }, random), authorId: cleo };
  await append(cleo, { type: 'PostCreated', postId: first.postId, text: 'round', inReplyTo: await post(iris, { inReplyTo: first }) });
  const closed = await post(ada, { details: { answers: 'nobody' } });
  await post(iris, { inReplyTo: closed });
  threadUrls = await Promise.all([first, closed].map(urlOf));
  await compare('unusual replies', [ada, ben]);
});

test('both gateways agree on a post that is imported after its reply', async () => {
  const postId = newPostId({ ...system.node.clock, now: () => Date.UTC(2024, 0) }, random);
  await post(iris, { inReplyTo: { postId, authorId: cleo } });
  await withoutStatements();
  await append(cleo, { type: 'PostCreated', postId, text: 'late' });
  newestPosts.push(postId);
  await compare('the import');
});

test('both gateways agree on images, polls and muted words', async () => {
  const image = { id: 'a'.repeat(32), width: 4, height: 3, animated: false, blurhash: '000000', description: 'Möwe' };
  await post(cleo, { details: { quote: await post(cleo, { text: 'a gull', details: { media: [image] } }) } });
  const { postId } = await post(cleo, { details: { poll: { options: ['yes', 'no'], endsAt: Date.UTC(2100, 0), seconds: 3_600 } } });
  await compare('an image and a poll');
  await append(ada, { type: 'PollVoted', postId, choices: [1] }, { type: 'WordMuted', word: 'gull', until: null });
  await compare('a vote and a muted word', [ada, ben]);
});

test('a like still appears after it has dropped out of the viewer’s cached reactions', async () => {
  const liked = await post(cleo);
  const others = await system.node.readSide!.database.query<typeof liked>({
    text: `select id as "postId", author_id as "authorId" from ${live}.posts
      where not exists (select from ${live}.likes where post_id = id and user_id = $1) order by place limit ${depths[0]}`,
    values: [ada],
  });
  for (const each of [liked, ...others]) await append(ada, { type: 'PostLiked', ...each });
  expect(others).toHaveLength(depths[0]);
  // This makes the gateway read the viewer's reactions again.
  await append(cleo, { type: 'AccountUnlocked' });
  await compare('many likes');
  await append(ada, { type: 'PostLiked', ...liked });
  await compare('a repeated like');
});

test('the likes of a deleted account disappear, although no event removes them', async () => {
  const liked = await post(cleo);
  await append(jack, { type: 'PostLiked', ...liked });
  await post(ada, { inReplyTo: await post(jack, { inReplyTo: liked }) });
  threadUrls = [await urlOf(liked)];
  await compare('a like');
  await append(jack, { type: 'AccountDeleted' });
  await eventually(
    async () => (await read(fast, ada, 6)) && !(await isDeletionInProgress(system.node.readSide!.database)),
    'the rows are gone',
  );
  await eventually(async () => (await read(fast, ada, 6)) === (await read(plain, ada, 6)), 'the cache has been refreshed', 5_000);
  await compare('the deletion', [ada, ben]);
});

test.each([
  ['a lost connection', async () => (fast.caughtUp.databaseLost(), fast.caughtUp.databaseRestored())],
  ['a replay', () => notifySwap(system.node.readSide!.database)],
])('the cache is discarded after %s', async (_, trigger) => {
  const { postId } = await post(cleo);
  await withoutStatements(1);
  await system.node.readSide!.database.query({ text: `update ${live}.posts set like_count = 77 where id = $1`, values: [postId] });
  await trigger();
  await eventually(async () => (await read(fast, ada, 1)).includes('"likeCount":77'), 'the new count appears');
});
