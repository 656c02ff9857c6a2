import { shifted } from '../../../events/position.ts';
import type { HashtagFilter } from '../../../network/feeds/timelines/hashtags.ts';
import type { Context } from '../../../network/model/context.ts';
import { extractEntities, parseHashtag, type Hashtag } from '../../../text/entities.ts';
import type { PostRow } from '../../../network/model/rows/post-row.ts';
import {
  getFilteredHashtagTimeline,
  getHomeTimeline,
  getPublicTimeline,
  getSearchWindow,
  getUserTimeline,
} from '../../../network/feeds/timelines/service.ts';
import { toStatus } from '../entities/status.ts';
import { requireUser } from '../ids.ts';
import { respondWithPage, parseLimit, awaitNonNull } from '../pagination.ts';
import { fromConnection, filterReader, fromRows, type Reader } from '../readers.ts';
import { publicRoute, route, type Call } from '../route.ts';
import { invalid } from '../transport/errors.ts';
import { listPinnedPosts } from '../../../network/content/pins/service.ts';
import { listBookmarkedPosts, listLikedPosts } from '../../../network/content/reactions/service.ts';
import type { TimelineScope } from '../../../network/feeds/timelines/scope.ts';
import { getHomeBackfill } from '../../../network/federation/activities/fetches/backfill/queries.ts';
import { setAsyncRefreshHeader } from './async-refreshes.ts';

/** Mastodon's limit for each of `any`, `all` and `none`. */
const extraTagsMax = 4;

export const timelineRoutes = [
  route('GET timelines/home', 'read:statuses', home),
  publicRoute('GET timelines/public', 'read:statuses', publicTimeline),
  publicRoute('GET timelines/tag/:name', 'read:statuses', tagged),
  publicRoute('GET accounts/:id/statuses', 'read:statuses', profile),
  route('GET favourites', 'read:favourites', (call) => reactedPosts('likes', call)),
  route('GET bookmarks', 'read:bookmarks', (call) => reactedPosts('bookmarks', call)),
];

/** For the lists on which Mastodon has no `only_media`. No index supports it there. */
export function respondWithStatuses(call: Call, all: Reader<PostRow>, isTimeline = true): Promise<object[]> {
  return respondWithFiltered(call, wantsOnlyMedia(call) ? filterReader(all, ({ media }) => Boolean(media?.length)) : all, isTimeline);
}

async function respondWithFiltered(call: Call, read: Reader<PostRow>, isTimeline = true): Promise<object[]> {
  if (call.params.flag('remote') && !call.context.services.fediverse) return [];
  return respondWithPage(call, { read, size: 20, isTimeline, serialize: (row) => toStatus(row, call.context) });
}

async function home(call: Call) {
  const { context, params } = call;
  const isFirstPage = !['max_id', 'min_id', 'since_id'].some((name) => params.has(name));
  if (isFirstPage && context.services.fediverse) setAsyncRefreshHeader(call, await getHomeBackfill(context));
  const read = fromConnection('home', (page) => getHomeTimeline(call.context, page));
  return respondWithStatuses(call, read);
}

function publicTimeline(call: Call) {
  const filter = { scope: parseScope(call), onlyMedia: wantsOnlyMedia(call) };
  return respondWithFiltered(
    call,
    fromConnection('public', (page) => getPublicTimeline(call.context, { ...page, ...filter })),
  );
}

function tagged(call: Call) {
  const [all, none] = [parseTags('all', call), parseTags('none', call)];
  const anyOf = keysOf([...parseTags('name', call), ...parseTags('any', call)]);
  if (anyOf.length === 0 || all.includes(undefined)) return respondWithFiltered(call, fromRows([]));
  const filter = { anyOf, allOf: keysOf(all), noneOf: keysOf(none), scope: parseScope(call), onlyMedia: wantsOnlyMedia(call) };
  const needsSearch = filter.allOf.length + filter.noneOf.length > 0;
  const isPlain = anyOf.length === 1 && !needsSearch && !filter.onlyMedia && filter.scope !== 'REMOTE';
  // Other servers poll this route without a login, and a channel's posts are not for them.
  const includesChannels = isPlain && call.context.viewerId !== null;
  return respondWithFiltered(call, (needsSearch ? searchingReader : hashtagReader)(call.context, { ...filter, includesChannels }));
}

function hashtagReader(context: Context, filter: HashtagFilter): Reader<PostRow> {
  const kind = `tag/${filter.anyOf[0]}` as const;
  return fromConnection(kind, (page) => getFilteredHashtagTimeline(context, kind, filter, page));
}

/** Searches one window after another. */
function searchingReader(context: Context, filter: HashtagFilter): Reader<PostRow> {
  return filterReader(async (range) => {
    const { source, last } = await getSearchWindow(context, filter, range);
    const end = last && (range.take === 'first' ? { before: shifted(last, -1) } : { after: shifted(last, 1) });
    const { rows, continuesAt = last } = await hashtagReader(context, { ...filter, source })({ ...range, ...end });
    return { rows, continuesAt };
  });
}

async function profile(call: Call) {
  const { context, params } = call;
  const user = await requireUser(call);
  const tags = parseTags('tagged', call);
  const isWanted = (post: PostRow) => tags.every((tag) => hasTag(post, tag));
  if (params.flag('pinned')) {
    // Pinned posts have their own order and are not paginated.
    const pinned = params.has('max_id') ? [] : (await listPinnedPosts(context, user.id)).slice(0, parseLimit(call, 20));
    return awaitNonNull(pinned.filter(isWanted).map((post) => toStatus(post, context)));
  }
  if (tags.includes(undefined)) return respondWithFiltered(call, fromRows([]));
  const filter = { onlyMedia: wantsOnlyMedia(call), tags: keysOf(tags) };
  const isOwnOnly = params.flag('exclude_reblogs') || filter.onlyMedia || tags.length > 0;
  const replies = params.flag('exclude_replies') ? 'to-self' : true;
  const backfill = (wantsOlder: boolean) => context.services.fediverse?.backfillProfile(context, user, wantsOlder);
  const latest = await backfill(false);
  let isAtEnd = false;
  const read = fromConnection(`user/${user.id}`, async (page) => {
    const posts = await getUserTimeline(context, user.id, { ...page, ...filter, replies, reposts: !isOwnOnly, includeChannels: false });
    isAtEnd = !page.before && !posts.pageInfo.hasNextPage;
    return posts;
  });
  const statuses = await respondWithFiltered(call, read);
  // The next posts are fetched as soon as the app has the last ones, because most apps take an empty page for the end.
  setAsyncRefreshHeader(call, isAtEnd && !latest?.running ? await backfill(true) : latest);
  return statuses;
}

function reactedPosts(kind: 'likes' | 'bookmarks', call: Call) {
  const list = kind === 'likes' ? listLikedPosts : listBookmarkedPosts;
  const read = fromConnection(kind, (page) => list(call.context, page));
  return respondWithStatuses(call, read, false);
}

const wantsOnlyMedia = ({ params }: Call): boolean => params.flag('only_media') ?? false;

function parseScope({ params }: Call): TimelineScope {
  const [local = false, remote = false] = [params.flag('local'), params.flag('remote')];
  if (local === remote) return 'ALL';
  return local ? 'LOCAL' : 'REMOTE';
}

/** An invalid hashtag is undefined, and matches no post. */
function parseTags(name: string, { params }: Call): (Hashtag | undefined)[] {
  const values = params.list(name);
  if (values.length > extraTagsMax) throw invalid(`"${name}" accepts at most ${extraTagsMax} hashtags.`);
  return values.map(parseHashtag);
}

const keysOf = (tags: readonly (Hashtag | undefined)[]): string[] => [...new Set(tags.flatMap((tag) => tag?.key ?? []))];

const hasTag = ({ text }: PostRow, tag: Hashtag | undefined) => extractEntities(text).hashtags.some(({ key }) => key === tag?.key);
