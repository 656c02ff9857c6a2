import type { FeedSource } from '../../../../../bin/extension.d.ts';
import type { UserId } from '../../../../events/ids.ts';
import type { Connection } from '../../../../gateway/connections.ts';
import { everyoneTag, parseTag } from '../../../../text/tags.ts';
import { canRead, findView } from '../../../content/channels/service/access.ts';
import type { Context } from '../../../model/context.ts';
import { findUserId } from '../../../model/lookups.ts';
import { isReply, type PostRow } from '../../../model/rows/post-row.ts';
import { readHashtagTimeline } from '../../timelines/hashtags.ts';
import { readPublicTimeline } from '../../timelines/queries.ts';
import type { FoundPost } from '../feed.ts';
import type { Reason } from '../rankings/ranking.ts';
import { findLikedByFollows, findPopular, findPopularInHome, type PopularRow } from './queries.ts';

/** A list from which a feed takes candidates. It need not check who may read them. */
export interface Source {
  readonly popular?: FindPopular;
  readonly newest?: (count: number) => Promise<FoundPost[]>;
  /** The viewer chose its authors, so one of them may take all of its room. */
  readonly hasChosenAuthors?: true;
}

/** Up to `count` of the posts that were written at or after `since`, with the highest stored counts first. */
export type FindPopular = (since: number, count: number) => Promise<PopularPost[]>;

export type PopularPost = FoundPost & PopularRow;

/** The site's posts are the same for everyone, so this source has no viewer. */
export function siteSource({ database, logId, timelinePages }: Context['services'], includesChannels: boolean): Source {
  return {
    popular: async (since, count) =>
      (await findPopular(database, null, { list: everyoneTag, includesChannels, since, count })).map(toPopular('POPULAR', true)),
    async newest(count) {
      const range = { take: 'first', count } as const;
      const rows = includesChannels
        ? (await readPublicTimeline(database, logId, null, range, { scope: 'LOCAL', includesChannels })).rows
        : nodesOf(await timelinePages.public(null, range, false));
      return threadsAmong(rows).map(toFound('RECENT', true));
    },
  };
}

/** Returns undefined if the channel, tag or user is not found. A source that the viewer cannot read is empty. */
export async function findSource(
  context: Context,
  wanted: Exclude<FeedSource, 'popular'>,
  includesChannels: boolean,
): Promise<Source | undefined> {
  const { viewerId } = context;
  if (wanted === 'home') return viewerId === null ? {} : homeSource(context, viewerId);
  if (wanted === 'liked') return viewerId === null ? {} : likedSource(context, viewerId, includesChannels);
  if ('tag' in wanted) return findTagSource(context, wanted.tag, includesChannels);
  return 'user' in wanted ? findUserSource(context, wanted.user, includesChannels) : findChannelSource(context, wanted.channel);
}

function homeSource({ services: { database, timelinePages } }: Context, viewerId: UserId): Source {
  const toFollowed = toFound('FOLLOWED', false);
  return {
    hasChosenAuthors: true,
    popular: async (since, count) => (await findPopularInHome(database, viewerId, { since, count })).map(toPopular('FOLLOWED', false)),
    newest: async (count) =>
      threadsAmong(nodesOf(await timelinePages.home(viewerId, {}, { take: 'first', count }, false))).flatMap((row) => {
        const reposterId = row.entry?.repostedBy;
        // What the viewer has reposted is no news to them.
        if (reposterId === viewerId) return [];
        return reposterId ? { ...toFollowed(row), reason: 'REPOSTED', reasonUserId: reposterId } : toFollowed(row);
      }),
  };
}

function likedSource({ services }: Context, viewerId: UserId, includesChannels: boolean): Source {
  return {
    newest: async (count) =>
      (await findLikedByFollows(services.database, viewerId, { includesChannels, count })).map((liked) => ({
        ...liked,
        reason: 'LIKED',
        isRecommended: true,
      })),
  };
}

function findTagSource(context: Context, tag: string, includesChannels: boolean): Source | undefined {
  const { database, logId } = context.services;
  const key = parseTag(tag)?.key;
  if (key === undefined) return undefined;
  return listSource(context, { list: key, includesChannels, isRecommended: true }, async (range) => {
    return (await readHashtagTimeline(database, logId, context.viewerId, { anyOf: [key], includesChannels }, range)).rows;
  });
}

async function findUserSource(context: Context, input: string, wantsChannels: boolean): Promise<Source | undefined> {
  const userId = await findUserId(input, context);
  if (userId === undefined) return undefined;
  const is = (relation: 'locked' | 'follows') => context.loaders.shownRelation(userId, relation);
  // Strangers can read a private account's posts in an open channel, but no list may collect them by author.
  const includesChannels = wantsChannels && (userId === context.viewerId || !(await is('locked')) || (await is('follows')));
  const filter = { replies: false, reposts: false, includesChannels };
  const source = listSource(context, { list: userId, includesChannels, isRecommended: false }, async (range) =>
    nodesOf((await context.services.timelinePages.profiles(context.viewerId, [userId], filter, range, false))[0]!),
  );
  return { ...source, hasChosenAuthors: true };
}

async function findChannelSource(context: Context, input: string): Promise<Source | undefined> {
  const view = await findView(context, input);
  if (view === undefined) return undefined;
  if (!canRead(view.channel, view.role)) return {};
  const { id } = view.channel;
  return listSource(context, { list: id, includesChannels: false, isRecommended: false }, async (range) =>
    nodesOf(await context.services.timelinePages.channel(context.viewerId, id, 'threads', range, false)),
  );
}

function listSource(
  { services, viewerId }: Context,
  { isRecommended, ...list }: { readonly list: string; readonly includesChannels: boolean; readonly isRecommended: boolean },
  readNewest: (range: { readonly take: 'first'; readonly count: number }) => Promise<readonly PostRow[]>,
): Source {
  return {
    popular: async (since, count) =>
      (await findPopular(services.database, viewerId, { ...list, since, count })).map(toPopular('POPULAR', isRecommended)),
    newest: async (count) => threadsAmong(await readNewest({ take: 'first', count })).map(toFound('RECENT', isRecommended)),
  };
}

const nodesOf = ({ edges }: Connection<PostRow>): PostRow[] => edges.map(({ node }) => node);

const threadsAmong = (rows: readonly PostRow[]): PostRow[] => rows.filter((row) => !isReply(row));

const toFound =
  (reason: Reason, isRecommended: boolean) =>
  ({ id, author }: PostRow): FoundPost => ({ id, authorId: author.id, reason, reasonUserId: null, isRecommended, likedByFollows: 0 });

const toPopular =
  (reason: Reason, isRecommended: boolean) =>
  (row: PopularRow): PopularPost =>
    Object.assign(row, { reason, reasonUserId: null, isRecommended, likedByFollows: 0 });
