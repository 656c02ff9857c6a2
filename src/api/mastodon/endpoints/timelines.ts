import { extractEntities, parseHashtag, type Hashtag } from '../../../text/entities.ts';
import type { PostRow } from '../../../network/model/post-row.ts';
import { getHashtagTimeline, getHomeTimeline, getPublicTimeline, getUserTimeline } from '../../../network/feeds/timelines/service.ts';
import { toStatus } from '../entities/status.ts';
import { requireUser } from '../ids.ts';
import { respondWithPage, parseLimit, awaitNonNull } from '../pagination.ts';
import { fromConnection, mergeReaders, filterReader, type Reader } from '../readers.ts';
import { publicRoute, route, type Call } from '../route.ts';
import { invalid } from '../transport/errors.ts';
import { listPinnedPosts } from '../../../network/content/pins/service.ts';
import { listBookmarkedPosts, listLikedPosts } from '../../../network/content/reactions/service.ts';
import { isInScope, type TimelineScope } from '../../../network/feeds/timelines/scope.ts';
import { getHomeBackfill } from '../../../network/federation/fetches/backfill/queries.ts';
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

export async function respondWithStatuses(call: Call, all: Reader<PostRow>, isTimeline = true): Promise<object[]> {
  if (call.params.flag('remote') && !call.context.services.fediverse) return [];
  const read = call.params.flag('only_media') ? filterReader(all, ({ media }) => Boolean(media?.length)) : all;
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
  const read = fromConnection('public', (page) => getPublicTimeline(call.context, { ...page, scope: parseScope(call) }));
  return respondWithStatuses(call, read);
}

function tagged(call: Call) {
  const [all, none] = [parseTags('all', call), parseTags('none', call)];
  const readers = [...parseTags('name', call), ...parseTags('any', call)]
    .filter((tag) => tag !== undefined)
    .map(({ name }) => fromConnection(`tag/${name}`, (page) => getHashtagTimeline(call.context, { ...page, tag: name })));
  const scope = parseScope(call);
  const isWanted = (post: PostRow) =>
    isInScope(post, scope) && all.every((tag) => hasTag(post, tag)) && !none.some((tag) => hasTag(post, tag));
  return respondWithStatuses(call, filterReader(mergeReaders(readers), isWanted));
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
  const isOwnOnly = params.flag('exclude_reblogs') || params.flag('only_media') || tags.length > 0;
  const replies = params.flag('exclude_replies') ? 'to-self' : true;
  const backfill = (wantsOlder: boolean) => context.services.fediverse?.backfillProfile(context, user, wantsOlder);
  const latest = await backfill(false);
  let isAtEnd = false;
  const read = fromConnection(`user/${user.id}`, async (page) => {
    const posts = await getUserTimeline(context, user.id, { ...page, replies, reposts: !isOwnOnly });
    isAtEnd = !page.before && !posts.pageInfo.hasNextPage;
    return posts;
  });
  const statuses = await respondWithStatuses(call, filterReader(read, isWanted));
  // The next posts are fetched as soon as the app has the last ones, because most apps take an empty page for the end.
  setAsyncRefreshHeader(call, isAtEnd && !latest?.running ? await backfill(true) : latest);
  return statuses;
}

function reactedPosts(kind: 'likes' | 'bookmarks', call: Call) {
  const list = kind === 'likes' ? listLikedPosts : listBookmarkedPosts;
  const read = fromConnection(kind, (page) => list(call.context, page));
  return respondWithStatuses(call, read, false);
}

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

const hasTag = ({ text }: PostRow, tag: Hashtag | undefined) => extractEntities(text).hashtags.some(({ key }) => key === tag?.key);
