import { expect } from 'vitest';
import { loadLine } from '../../../src/network/content/threads/lines.ts';
import type { Context } from '../../../src/network/model/context.ts';
import { canViewPost } from '../../../src/network/visibility/policy.ts';
import type { LogId } from '../../../src/events/ids.ts';
import type { Position } from '../../../src/events/position.ts';
import { findPosts } from '../../../src/network/content/posts/queries.ts';
import { wholeHome } from '../../../src/network/feeds/timelines/home.ts';
import { homePage, profilePage, publicPage, type IndexedPage } from '../../../src/network/feeds/timelines/memory/pages.ts';
import type { TimelineIndex } from '../../../src/network/feeds/timelines/memory/timeline-index.ts';
import { createTimelineReads } from '../../../src/network/feeds/timelines/reads.ts';
import type { LiveFeed, PostStream } from '../../../src/network/feeds/timelines/subscriptions/live-feed.ts';
import type { HydrationCache } from '../../../src/network/model/ports/hydration.ts';
import type { PostRow } from '../../../src/network/model/rows/post-row.ts';
import type { Page } from '../../../src/projections/pages.ts';
import type { Database } from '../../../src/projections/postgres/database.ts';
import type { Surface } from './cases.ts';
import type { Scenario } from './scenario.ts';

// Each function returns the surfaces on which one read path shows the post of a scenario.

/** Large enough for the posts of all cases. */
const range = { take: 'first', count: 1_000 } as const;
const outsideChannels = { replies: true, reposts: true };

export async function visibleInSql(
  database: Database,
  logId: LogId,
  { postId, authorId, channelId, viewerId }: Scenario,
): Promise<Surface[]> {
  const reads = createTimelineReads(database, logId);
  const has = ({ rows }: Page<PostRow>) => rows.some(({ id }) => id === postId);
  return surfaces({
    link: (await findPosts(database, logId, [{ id: postId, viewer: viewerId }]))[0] !== null,
    profile: (await reads.userTimelines(viewerId, [authorId], outsideChannels, range)).some(has),
    home: viewerId !== null && has(await reads.homeTimeline(viewerId, range, wholeHome)),
    channel: has(await reads.channelTimeline(viewerId, channelId, 'all', range)),
    public: has(await reads.publicTimeline(viewerId, range)),
  });
}

/** Whether the author's profile has the post when it includes channels, as it does by default. Only SQL serves such a page. */
export async function isOnWholeProfile(database: Database, logId: LogId, { postId, authorId, viewerId }: Scenario): Promise<boolean> {
  const filter = { ...outsideChannels, includesChannels: true };
  const [page] = await createTimelineReads(database, logId).userTimelines(viewerId, [authorId], filter, range);
  return page!.rows.some(({ id }) => id === postId);
}

/** There is no fallback here: a page that memory leaves to PostgreSQL counts as empty. */
export async function visibleInMemory(
  index: TimelineIndex,
  cache: HydrationCache,
  { postId, authorId, channelId, viewerId }: Scenario,
): Promise<Surface[]> {
  const has = (page: IndexedPage | undefined) => page?.entries.some((entry) => entry.postId === postId) ?? false;
  return surfaces({
    link: (await cache.post(viewerId, postId)) !== null,
    profile: has(profilePage(index, viewerId, authorId, outsideChannels, range)),
    home: viewerId !== null && has(homePage(index, viewerId, wholeHome, range)),
    channel: has(profilePage(index, viewerId, channelId, outsideChannels, range)),
    public: has(publicPage(index, viewerId, range)),
  });
}

/** Checks the cache's other answers about the post: its line in a thread, and the row that serves it once the index has evicted it. */
export async function expectCacheToMatchSql(
  database: Database,
  index: TimelineIndex,
  cache: HydrationCache,
  scenario: Scenario,
): Promise<void> {
  const { postId, authorId, viewerId } = scenario;
  const { relations } = index;
  const context = { viewerId, services: { database }, loaders: { once: (_: string, create: () => unknown) => create() } };
  const line = await loadLine(postId, context as unknown as Context);
  const cached = await cache.threads.line(viewerId, postId);
  // Nothing reads `unwanted` of a deleted post.
  if (!relations.isInactive(authorId)) expect(cached).toEqual({ ...line, unwanted: line.unwanted && !line.deleted });
  const [expected] = await findPosts(database, index.position!.logId, [{ id: postId, viewer: viewerId }]);
  const post = await cache.postToCheck(viewerId, postId);
  expect(post !== null && canViewPost(relations.viewer(viewerId), post, relations.stateOf(authorId))).toBe(expected !== null);
}

/** Subscribes as a slow client, which reads nothing until you call the returned function. */
export async function subscribe(
  feed: LiveFeed,
  since: Position,
  { postId, authorId, channelId, viewerId }: Scenario,
): Promise<() => Promise<Surface[]>> {
  const profile = await joined(feed.userTimeline(viewerId, authorId, since));
  const home = viewerId && (await joined(feed.homeTimeline(viewerId, since, true, wholeHome)));
  const channel = await joined(feed.userTimeline(viewerId, channelId, since));
  const everyone = await joined(feed.publicTimeline(viewerId, null, since));
  const has = async (stream: PostStream | null) => stream !== null && (await drain(stream)).includes(postId);
  return async () =>
    surfaces({ link: false, profile: await has(profile), home: await has(home), public: await has(everyone), channel: await has(channel) });
}

/** The same for the author's profile with channels. */
export async function subscribeToWholeProfile(
  feed: LiveFeed,
  since: Position,
  { postId, authorId, viewerId }: Scenario,
): Promise<() => Promise<boolean>> {
  const stream = await joined(feed.userTimeline(viewerId, authorId, since, true, { includesChannels: true }));
  return async () => (await drain(stream)).includes(postId);
}

/** Resolves when the stream has caught up and is part of the live feed. */
function joined(stream: PostStream): Promise<PostStream> {
  const begin = stream.begin.bind(stream);
  return new Promise((resolve) => {
    stream.begin = (missed) => {
      begin(missed);
      resolve(stream);
    };
  });
}

/** Returns the ids of the queued posts that the stream delivers, and ends it. */
function drain(stream: PostStream): Promise<string[]> {
  const delivered: string[] = [];
  const endMarker = { loaded: true, isRemoved: false } as never;
  stream.push(endMarker);
  return new Promise((resolve, reject) => {
    stream.attach({
      whenWritable: () => undefined,
      deliver: (item) => void (item === endMarker ? stream.end() : delivered.push(item.postId)),
      ended: (error) => (error ? reject(error) : resolve(delivered)),
    });
  });
}

function surfaces(shown: Record<Surface, boolean>): Surface[] {
  return (['link', 'profile', 'home', 'public', 'channel'] as const).filter((surface) => shown[surface]);
}
