import type { LogId, UserId } from '../../../../events/ids.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { positionParameter, unpackPosition, positionOrNull, type Position } from '../../../../events/position.ts';
import { plainArray, type Queryable } from '../../../../projections/postgres/database.ts';
import { hiddenFrom, isMutedOrBlocked } from '../../../visibility/accounts-sql.ts';
import { selectTaggedEntries } from '../../../content/posts/tagged-sql.ts';
import { homeEntries, homeCtes, type HomeFilter, type HomeOptions } from '../home.ts';
import type { PostFilter } from '../filters/filter.ts';
import { bindFilter, type FilterSql } from '../filters/sql.ts';
import { entryRows, type EntryColumns } from '../../../model/rows/entry-row.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { isListedFor } from '../../../visibility/sql.ts';
import { mentionsColumn, resolvedPost, type MentionsColumn, type ResolvedPost } from '../../../model/rows/resolved-post.ts';
import { publicEntriesSql, publicVariantOf, type PublicFilter } from '../scope.ts';
import { selectTaggedInChannels } from '../channel-hashtags.ts';
import { timelineOwner, outsideChannels } from '../tables.ts';
import { channelEntriesSql, profileEntriesSql } from '../queries.ts';
import { isChannelId } from '../../../model/values/channel.ts';
import { isWithheldFromSomeFollowers } from '../../../visibility/timelines-sql.ts';

/** A deleted post or an undone repost. */
export interface RemovedEntry {
  readonly postId: PostId;
  /** As in `Entry`. */
  readonly ownerId: UserId;
  readonly position: Position;
  readonly endedAt: Position;
  /** Every follower of the owner is told about a removal, but some of them must not learn this post's id. */
  readonly isSecret?: true;
}

/** The state that a subscription starts from, read in one snapshot. See catch-up.ts. */
export interface CatchUp {
  /** R: the position of the read model in this snapshot. */
  readonly position: Position | null;
  /** The viewer's relationships. */
  readonly followees: readonly UserId[];
  readonly blocked: readonly UserId[];
  readonly blockedBy: readonly UserId[];
  readonly muted: readonly UserId[];
  /** The domains that the viewer blocks, if there are any. */
  readonly blockedDomains?: readonly string[];
  /** The users whose reposts the viewer hides, if there are any. */
  readonly hiddenRepostersAndChannels?: readonly UserId[];
  /** Only for a profile or the page of a channel: the channels that the viewer manages, if there are any. */
  readonly managedChannels?: readonly UserId[];
  /** Only for a profile that includes channels. */
  readonly isOwnerPrivate?: true;
  /** Keys of the followed hashtags, if there are any. */
  readonly tags?: readonly string[];
  /** The entries between the cursor and R, oldest first. At most `limit + 1`, so that the caller can detect an overflow. */
  readonly entries: readonly ResolvedPost[];
}

export interface ChangesCatchUp extends CatchUp {
  /** The entries removed between the cursor and R; at most `limit + 1`. */
  readonly gone: readonly RemovedEntry[];
  /** Whether the viewer's relationships, or the state of any account, changed after the cursor. */
  readonly reset: boolean;
}

/** SQL fragments in which `$1` is the viewer, `$2` is the cursor's position or null, and `$3` is the row limit. */
interface CatchUpQuery {
  readonly name: string;
  readonly with?: string;
  /** Entries after the cursor, oldest first. */
  readonly entries: string;
  /** Additional columns for the SELECT list, starting with a comma. */
  readonly more?: string;
}

export const afterCursor = 'place > $2 order by place limit $3';

const home = ({ channelReplies }: HomeOptions, filter: FilterSql): CatchUpQuery => ({
  name: `home-hand-over${channelReplies ? ' replies' : ''}${filter.variant}`,
  with: homeCtes('$1'),
  entries: `select * from (${homeEntries('$1', afterCursor, { channelReplies }, filter)}) entries order by place limit $3`,
});

/** Adds removals and the reset flag. Any deleted post may have had a followed hashtag, so deletions reset viewers who follow one. */
const homeChanges = (options: HomeOptions, filter: FilterSql): CatchUpQuery => ({
  ...home(options, filter),
  name: `home-changes-hand-over${options.channelReplies ? ' replies' : ''}${filter.variant}`,
  more: `,
    (select string_agg(concat_ws(' ', post_id, owner_id, place, ended, is_secret), ',') from (
      select entries.* from known cross join lateral (
        select post_id, known.id as owner_id, place, ended, ${isWithheldFromSomeFollowers('entries')} as is_secret
        from ${live}.entries where ${timelineOwner} = known.id and ended > $2 order by ended limit $3
      ) entries where not ${isMutedOrBlocked('known.id')} order by ended limit $3
    ) entries) as gone,
    exists (
      select from ${live}.ended_relations where user_id = $1 and place > $2
      union all select from ${live}.follows where follower = $1 and place > $2
      union all select from ${live}.locks where ended > $2 and user_id in (select id from known)
      union all select from ${live}.blocks where (blocker = $1 or blocked = $1) and place > $2
      union all select from ${live}.domain_blocks where user_id = $1 and place > $2
      union all select from ${live}.mutes where muter = $1 and place > $2
      union all select from ${live}.followed_tags
        where user_id = $1 and (place > $2 or (select max(ended) from ${live}.entries where not reposted) > $2)
      union all select from ${live}.account_changes where place > $2
      union all select from ${live}.last_restorations
        where place > $2 and (channel_id = '${outsideChannels}' or channel_id in (select id from known))
    ) as reset`,
});

const managedChannels = `(select string_agg(channel_id::text, ',') from ${live}.channel_managers where user_id = $1) as managed_channels`;

/** `$4` is the profile's owner. */
const userTimeline = (includesChannels: boolean): CatchUpQuery => ({
  name: `user-hand-over${includesChannels ? ' channels' : ''}`,
  entries: profileEntriesSql('$1::uuid', '$4::uuid', { replies: true, reposts: true, includesChannels }, afterCursor),
  ...(includesChannels && {
    more: `, ${managedChannels}, exists (select from ${live}.locks where user_id = $4 and ended is null) as is_owner_private`,
  }),
});

/** `$4` is the channel. */
const channelTimeline = (filter: FilterSql): CatchUpQuery => ({
  name: `channel-hand-over${filter.variant}`,
  with: hiddenFrom('$1::uuid'),
  entries: channelEntriesSql('$1::uuid', '$4::uuid', 'all', afterCursor, filter),
  more: `, ${managedChannels}`,
});

const publicTimeline = (filter: PublicFilter): CatchUpQuery => ({
  name: `public-hand-over ${publicVariantOf(filter)}`,
  with: hiddenFrom('$1::uuid'),
  entries: publicEntriesSql(filter, '$1::uuid', afterCursor),
});

/** `$4` is the tag. */
const hashtagTimeline = ({ includesChannels }: PublicFilter): CatchUpQuery => ({
  name: `hashtag-hand-over${includesChannels ? ' channels' : ''}`,
  with: hiddenFrom('$1::uuid'),
  entries: `${selectTaggedEntries('$4', isListedFor('$1::uuid'), afterCursor)}
    ${includesChannels ? `union all ${selectTaggedInChannels('$1::uuid', '$4', afterCursor)}` : ''} order by place limit $3`,
});

export async function readHomeCatchUp(
  db: Queryable,
  logId: LogId,
  viewer: UserId,
  after: Position | undefined,
  limit: number,
  filter: HomeFilter = {},
): Promise<CatchUp> {
  const bound = bindFilter(filter, 4);
  return (await readCatchUp(db, logId, home(filter, bound), [viewer, placeOrNull(after), limit + 1, ...bound.values])).catchUp;
}

export async function readHomeChangesCatchUp(
  db: Queryable,
  logId: LogId,
  viewer: UserId,
  after: Position,
  limit: number,
  filter: HomeFilter = {},
): Promise<ChangesCatchUp> {
  const bound = bindFilter(filter, 4);
  const { catchUp, more } = await readCatchUp<ChangesColumns>(db, logId, homeChanges(filter, bound), [
    viewer,
    positionParameter(after),
    limit + 1,
    ...bound.values,
  ]);
  const gone = (more?.gone?.split(',') ?? []).map((text): RemovedEntry => {
    const [post_id, owner_id, place, ended, isSecret] = text.split(' ') as [PostId, UserId, string, string, 't' | 'f'];
    return toRemovedEntry(logId, { post_id, owner_id, place, ended, is_secret: isSecret === 't' });
  });
  return { ...catchUp, gone, reset: more?.reset ?? false };
}

/** The removed entries of these posts, with the read model's position. */
export async function findRemovedEntries(
  db: Queryable,
  logId: LogId,
  posts: readonly PostId[],
): Promise<{ position: Position | null; entries: RemovedEntry[] }> {
  const found = await db.query<{ read_at: string | null } & (RemovedColumns | { post_id: null })>({
    name: 'gone-entries',
    text: `
      select always.read_at, entries.*
      from (select (select place from starling.checkpoints where projection = '${live}') as read_at) always
      left join (select post_id, ${timelineOwner} as owner_id, place, ended, ${isWithheldFromSomeFollowers('entries')} as is_secret
        from ${live}.entries where post_id = any($1::uuid[]) and ended is not null) entries on true`,
    values: [plainArray(posts)],
  });
  const entries = found.flatMap((columns) => (columns.post_id === null ? [] : toRemovedEntry(logId, columns)));
  return { position: positionOrNull(logId, found[0]?.read_at ?? null), entries };
}

interface RemovedColumns {
  readonly post_id: PostId;
  readonly owner_id: UserId;
  readonly place: string;
  readonly ended: string;
  readonly is_secret: boolean;
}

function toRemovedEntry(logId: LogId, { post_id: postId, owner_id: ownerId, place, ended, is_secret }: RemovedColumns): RemovedEntry {
  const [position, endedAt] = [unpackPosition(logId, place), unpackPosition(logId, ended)];
  return { postId, ownerId, position, endedAt, ...(is_secret && { isSecret: true }) };
}

interface ChangesColumns {
  readonly gone: string | null;
  readonly reset: boolean;
}

/** `includesChannels` is for a user's profile, and the other fields are for a channel's page. */
export type OwnerFilter = PostFilter & { readonly includesChannels?: boolean | undefined };

export async function readUserCatchUp(
  db: Queryable,
  logId: LogId,
  viewer: UserId | null,
  owner: UserId,
  after: Position | undefined,
  limit: number,
  { includesChannels = false, ...filter }: OwnerFilter = {},
): Promise<CatchUp> {
  const bound = bindFilter(filter, 5);
  const query = isChannelId(owner) ? channelTimeline(bound) : userTimeline(includesChannels);
  return (await readCatchUp(db, logId, query, [viewer, placeOrNull(after), limit + 1, owner, ...bound.values])).catchUp;
}

export async function readPublicCatchUp(
  db: Queryable,
  logId: LogId,
  viewer: UserId | null,
  tag: string | null,
  after: Position | undefined,
  limit: number,
  filter: PublicFilter = { scope: 'LOCAL' },
): Promise<CatchUp> {
  const values = [viewer, placeOrNull(after), limit + 1];
  const [timeline, more] = tag === null ? [publicTimeline(filter), []] : [hashtagTimeline(filter), [tag]];
  return (await readCatchUp(db, logId, timeline, [...values, ...more])).catchUp;
}

function placeOrNull(position: Position | undefined): string | null {
  return position === undefined ? null : positionParameter(position);
}

interface ViewerRelations {
  readonly read_at: string | null;
  readonly followees: string | null;
  readonly blocked: string | null;
  readonly blocked_by: string | null;
  readonly muted: string | null;
  readonly blocked_domains: string | null;
  readonly hidden_reposters_and_channels: string | null;
  readonly tags: string | null;
  /** Only the queries for a profile or the page of a channel select these. */
  readonly managed_channels?: string | null;
  readonly is_owner_private?: boolean | null;
}

/**
 * Uses one statement, so that the relationships, entries and position come from the same snapshot. Only the first row carries the
 * relationships, because there may be thousands.
 */
export async function readCatchUp<More extends object>(
  db: Queryable,
  logId: LogId,
  { name, with: ctes, entries, more = '' }: CatchUpQuery,
  values: readonly unknown[],
): Promise<{ readonly catchUp: CatchUp; readonly more: Partial<More> | undefined }> {
  const ids = (column: string, from: string) => `(select string_agg(${column}::text, ',') from ${live}.${from} = $1)`;
  const found = await db.query<EntryColumns & MentionsColumn & ViewerRelations & More>({
    name,
    text: `
      ${ctes === undefined ? '' : `with ${ctes}`}
      select relations.*, rows.*
      from (select 1::bigint as row_number,
          (select place from starling.checkpoints where projection = '${live}') as read_at,
          ${ids('followee', 'follows where follower')} as followees,
          ${ids('blocked', 'blocks where blocker')} as blocked,
          ${ids('blocker', 'blocks where blocked')} as blocked_by,
          ${ids('followee', "follow_options where option = 'hideReposts' and follower")} as hidden_reposters_and_channels,
          ${ids('domain', 'domain_blocks where user_id')} as blocked_domains,
          ${ids('tag', 'followed_tags where user_id')} as tags,
          ${ids('muted', 'mutes where muter')} as muted
          ${more}
      ) relations
      full join (
        select row_number() over (order by entry.place), ${entryRows.columns}, ${mentionsColumn} from (${entries}) ${entryRows.from}
      ) rows using (row_number)
      order by rows.place`,
    values,
  });
  const [relations] = found;
  const catchUp = {
    position: positionOrNull(logId, relations?.read_at ?? null),
    followees: splitIds(relations?.followees),
    blocked: splitIds(relations?.blocked),
    blockedBy: splitIds(relations?.blocked_by),
    muted: splitIds(relations?.muted),
    ...(relations?.hidden_reposters_and_channels ? { hiddenRepostersAndChannels: splitIds(relations.hidden_reposters_and_channels) } : {}),
    ...(relations?.blocked_domains ? { blockedDomains: relations.blocked_domains.split(',') } : {}),
    ...(relations?.managed_channels ? { managedChannels: splitIds(relations.managed_channels) } : {}),
    ...(relations?.is_owner_private ? { isOwnerPrivate: true as const } : {}),
    ...(relations?.tags ? { tags: relations.tags.split(',') } : {}),
    entries: found.filter(({ place }) => place !== null).map((columns) => resolvedPost(entryRows.toRow(logId, columns), columns)),
  };
  return { catchUp, more: relations };
}

export function splitIds(text: string | null | undefined): readonly UserId[] {
  return (text?.split(',') ?? []) as UserId[];
}
