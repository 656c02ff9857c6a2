import type { UserId } from '../../../events/ids.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { toConnection, pageRange, type Connection, type PageArguments } from '../../../gateway/connections.ts';
import { resumePosition, type CursorKind, type ResumeArguments } from '../../../gateway/cursors.ts';
import { postEdge } from '../../model/rows/edges.ts';
import type { Context, NetworkServices } from '../../model/context.ts';
import { apiError, badUserInput } from '../../../gateway/errors.ts';
import { isViewerInactive, loadViewer } from '../../model/viewer.ts';
import { waitForAtLeast, type AtLeast } from '../../model/read-your-writes.ts';
import { withoutMutedWords } from '../../graph/filters/muted-words.ts';
import { findUserId } from '../../model/lookups.ts';
import { viewerOf } from '../../../gateway/context.ts';
import type { PageRange } from '../../../projections/pages.ts';
import { findSearchWindow, readHashtagTimeline, type HashtagFilter, type SearchWindow } from './hashtags.ts';
import { readPublicTimeline, type ProfileFilter } from './queries.ts';
import { createPageLoader } from '../../model/loaders/page-loader.ts';
import type { PostStream } from './subscriptions/live-feed.ts';
import type { LiveStream } from '../../../gateway/live/live-stream.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import type { FeedItem } from '../../model/live/feed-item.ts';
import { withFetchedPosts } from './fetched-posts.ts';
import type { HomeFilter } from './home.ts';
import type { PublicFilter, TimelineScope } from './scope.ts';
import { parseFilter, requireTag, type FilterInput } from './filters/filter.ts';

export interface CountsOption {
  /** Pass false if you do not read the counts of posts and their authors. They may then be stale, which is cheaper. */
  readonly counts?: boolean;
}

type PageInput = PageArguments & AtLeast;

interface RepliesInput {
  /** The default is true. */
  readonly replies?: boolean | null;
}

interface HomeFilterInput extends FilterInput, RepliesInput {
  /** Whether to include every reply in the viewer's channels. The default is true. */
  readonly includeChannelReplies?: boolean | null;
}

export interface HomeInput extends PageInput, HomeFilterInput {
  /** Whether to include the viewer's own posts and reposts. The default is true. */
  readonly own?: boolean | null;
}

interface ChannelsInput {
  readonly includeChannels?: boolean | null;
}

interface ScopeInput extends ChannelsInput, RepliesInput {
  /** The default is `LOCAL`. */
  readonly scope?: TimelineScope | null;
}

export interface ProfileInput extends PageArguments, Pick<ProfileFilter, 'onlyMedia' | 'tags'> {
  /** It has no default, because some callers publish the posts, or cannot say that one is in a channel. */
  readonly includeChannels: boolean;
  readonly replies?: ProfileFilter['replies'] | null;
  readonly reposts?: boolean | null;
}

export async function getHomeTimeline(
  context: Context,
  input: HomeInput,
  { counts = true }: CountsOption = {},
): Promise<Connection<PostRow>> {
  const { services, loaders } = context;
  const viewerId = viewerOf(context);
  const range = pageRange(input, 'home', services.logId);
  const filter = { own: input.own ?? true, ...homeFilterOf(input) };
  await waitForAtLeast(context, ['network'], input.atLeast);
  const page = await withoutMutedWords(context, 'home', range, (part) =>
    withFetchedPosts(context, viewerId, filter, part, (regular) =>
      services.timelinePages.home(viewerId, filter, regular, counts && loaders),
    ),
  );
  // A deleted user may still have a session. Checking can cost a statement, so it is only done for empty pages.
  const mayBeDeleted = page.edges.length === 0 && !(await loaders.cache?.user(viewerId));
  if (mayBeDeleted && (await isViewerInactive({ ...context, viewerId }))) throw apiError('UNAUTHENTICATED');
  return page;
}

const homeFilterOf = (input: HomeFilterInput): HomeFilter => ({
  channelReplies: input.includeChannelReplies ?? true,
  replies: input.replies ?? true,
  ...parseFilter(input),
});

export async function getPublicTimeline(
  context: Context,
  input: PageInput & ScopeInput & { readonly onlyMedia?: boolean },
  { counts = true }: CountsOption = {},
): Promise<Connection<PostRow>> {
  const { services, loaders, viewerId } = context;
  const range = pageRange(input, 'public', services.logId);
  await waitForAtLeast(context, ['network'], input.atLeast);
  const filter = { ...filterOf(input, services), onlyMedia: input.onlyMedia };
  if (filter.scope === 'LOCAL' && !filter.onlyMedia && !filter.includesChannels)
    return withoutMutedWords(context, 'public', range, (part) =>
      services.timelinePages.public(viewerId, part, counts && loaders, filter.replies),
    );
  const { database, logId, hydration } = services;
  await hydration.attachCache(loaders);
  return withoutMutedWords(context, 'public', range, async (part) =>
    toConnection(await readPublicTimeline(database, logId, viewerId, part, filter), logId, (row) => postEdge('public', row)),
  );
}

/** Mastodon apps ask for `ALL` by default. Without federation, they get the local timeline, which is served from memory. */
function filterOf({ scope, includeChannels, replies }: ScopeInput, { fediverse }: NetworkServices): PublicFilter {
  return {
    scope: !scope || (scope === 'ALL' && !fediverse) ? 'LOCAL' : scope,
    includesChannels: includeChannels ?? false,
    replies: replies ?? true,
  };
}

export async function getHashtagTimeline(
  context: Context,
  input: PageInput & ChannelsInput & { readonly tag: string },
): Promise<Connection<PostRow>> {
  const { key, name } = requireTag(input.tag);
  const filter = { anyOf: [key], includesChannels: input.includeChannels ?? true, includesHistory: true };
  return getFilteredHashtagTimeline(context, `tag/${name}`, filter, input);
}

export async function getFilteredHashtagTimeline(
  context: Context,
  kind: CursorKind,
  filter: HashtagFilter,
  input: PageInput,
): Promise<Connection<PostRow>> {
  const { database, logId } = context.services;
  const range = pageRange(input, kind, logId);
  await waitForAtLeast(context, ['network'], input.atLeast);
  await context.services.hydration.attachCache(context.loaders);
  return withoutMutedWords(context, 'public', range, async (part) =>
    toConnection(await readHashtagTimeline(database, logId, context.viewerId, filter, part), logId, (row) => postEdge(kind, row)),
  );
}

export function getSearchWindow({ services }: Context, filter: HashtagFilter, range: PageRange): Promise<SearchWindow> {
  return findSearchWindow(services.database, services.logId, filter, range);
}

/** A user's posts and reposts. Calls for several users in one request are batched. */
export function getUserTimeline(
  { services, loaders, viewerId }: Context,
  userId: UserId,
  input: ProfileInput,
  { counts = true }: CountsOption = {},
): Promise<Connection<PostRow>> {
  const { onlyMedia = false, tags = [] } = input;
  const filter = {
    replies: input.replies ?? true,
    reposts: input.reposts ?? true,
    onlyMedia,
    tags,
    includesChannels: input.includeChannels,
  };
  const pages = loaders.once(
    `posts ${filter.replies} ${filter.reposts} ${counts} ${onlyMedia} ${filter.includesChannels} ${tags.join()}`,
    () =>
      createPageLoader((users: readonly UserId[], range) =>
        services.timelinePages.profiles(viewerId, users, filter, range, counts && loaders),
      ),
  );
  return pages.load(userId, pageRange(input, `user/${userId}`, services.logId));
}

export function watchHomeTimeline(context: Context, input: ResumeArguments & HomeFilterInput, { counts }: CountsOption = {}): PostStream {
  const { services } = context;
  return services.liveFeed.homeTimeline(viewerOf(context), resumePosition(input, 'home', services), counts, homeFilterOf(input));
}

/** Also delivers removals and resets. Those have no cursors, so clients resume from a position. */
export function watchHomeTimelineChanges(
  context: Context,
  { since = null, ...input }: Pick<ResumeArguments, 'since'> & HomeFilterInput,
  { counts }: CountsOption = {},
): LiveStream<FeedItem> {
  const { services } = context;
  return services.liveFeed.homeTimelineChanges(viewerOf(context), resumePosition({ since }, 'home', services), counts, homeFilterOf(input));
}

export async function watchUserTimeline(
  context: Context,
  input: ResumeArguments & Pick<ScopeInput, 'includeChannels'> & { readonly handle: string },
  { counts }: CountsOption = {},
): Promise<PostStream> {
  const { services, viewerId } = context;
  // Rejects a deleted viewer, and waits for one who has just registered.
  if (viewerId !== null) await loadViewer({ ...context, viewerId });
  const authorId = await findUserId(input.handle, context);
  if (authorId === undefined) throw badUserInput(serverMessage('error.userNotFound'));
  const filter = { includesChannels: input.includeChannels ?? true };
  return services.liveFeed.userTimeline(viewerId, authorId, resumePosition(input, `user/${authorId}`, services), counts, filter);
}

export function watchPublicTimeline(
  { services, viewerId }: Context,
  input: ResumeArguments & ScopeInput,
  { counts }: CountsOption = {},
): PostStream {
  return services.liveFeed.publicTimeline(viewerId, null, resumePosition(input, 'public', services), counts, filterOf(input, services));
}

export function watchHashtagTimeline(
  { services, viewerId }: Context,
  input: ResumeArguments & ChannelsInput & { readonly tag: string },
  { counts }: CountsOption = {},
): PostStream {
  const { key, name } = requireTag(input.tag);
  const filter = { scope: 'LOCAL', includesChannels: input.includeChannels ?? true } as const;
  return services.liveFeed.publicTimeline(viewerId, key, resumePosition(input, `tag/${name}`, services), counts, filter);
}
