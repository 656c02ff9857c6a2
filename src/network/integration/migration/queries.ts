import type { UserId } from '../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import type { PostDetails } from '../../content/posts/details.ts';
import { externalIdSql } from '../../content/posts/tables.ts';
import type { RecordId, RecordKey } from '../../content/records/keys.ts';
import type { ChannelRules } from '../../model/values/channel.ts';
import { isInChannel } from '../../visibility/timelines-sql.ts';
import type { DataJson } from '../../model/values/data.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { isDeleted } from '../../visibility/accounts-sql.ts';
import type { AccountKey, Handle } from '../../../platform/handle.ts';
import type { RemovalAuthority } from '../../content/removals/authority.ts';
import type { LockAuthority } from '../../content/thread-locks/events.ts';
import { lockOf } from '../../content/thread-locks/queries.ts';
import type { ReplyRule } from '../../content/threads/events.ts';
import { deletedAsOf, isGone } from './deletions/table.ts';
import type { ResolvedName } from '../../model/values/resolved-names.ts';

interface Restorable {
  /** Null unless a row has deleted it. See `DeletionDeferred`. */
  readonly deletedAsOf: number | null;
}

export interface KnownUser extends Restorable {
  readonly userId: UserId;
  readonly key: AccountKey;
  readonly handle: Handle;
  readonly name: string;
  readonly bio: string;
  readonly data: DataJson | null;
  /** Milliseconds since the epoch. */
  readonly createdAt: number;
  readonly locked: boolean;
  readonly bot: boolean;
}

export interface KnownPost extends Restorable {
  readonly postId: PostId;
  readonly authorId: UserId;
  readonly text: string;
  readonly parentId: PostId | null;
  readonly contentWarning: string | null;
  readonly data: DataJson | null;
  readonly visibility: 'PUBLIC' | 'UNLISTED' | 'FOLLOWERS';
  readonly isRestricted: boolean;
  readonly channelId: UserId | null;
  readonly isInOpenChannel: boolean;
  readonly language: string | null;
  readonly sensitive: boolean;
  readonly media: NonNullable<PostDetails['media']> | null;
  readonly topics: readonly string[] | null;
  readonly listedMentions: readonly string[] | null;
  readonly resolvedNames: readonly ResolvedName[] | null;
  /** The external ids of the mentioned users, with null for one who has none or was deleted. */
  readonly mentionedIds: readonly (string | null)[];
  /** False if the product wrote it with `createPost`. */
  readonly isMigrated: boolean;
  /** It was edited in Starling. `editCount` also includes corrections. */
  readonly isEdited: boolean;
  readonly editCount: number;
  /** Milliseconds since the epoch, as are the times below. */
  readonly editedAt: number | null;
  readonly replyRule: ReplyRule;
  readonly removal: { readonly authority: RemovalAuthority; readonly restorableUntil: number } | null;
  readonly lockedBy: LockAuthority | null;
  /** These two are null unless the last such change was made in Starling. */
  readonly removalChangedAt: number | null;
  readonly lockChangedAt: number | null;
}

export interface KnownChannel extends ChannelRules, Restorable {
  readonly channelId: UserId;
  readonly name: string;
  readonly description: string;
}

export interface KnownRecord {
  readonly recordId: RecordId;
  readonly postId: PostId | null;
  readonly data: DataJson | null;
}

/** By external id. It includes suspended users. */
export function findKnownUsers(db: Queryable, externalIds: readonly string[]): Promise<Map<string, KnownUser>> {
  return findByExternalId(
    db,
    `select users.id as "userId", user_key as key, handle, name, bio, bot, user_data as data, users.created_at::float8 as "createdAt",
        exists (select from ${live}.locks where locks.user_id = users.id and ended is null) as locked, ${deletedAsOf('users.id')} as "deletedAsOf"
      from ${live}.external_users link join ${live}.users on users.id = link.user_id where link.external_id = wanted.id order by link.place limit 1`,
    externalIds,
  );
}

/** By external id. It includes removed posts. If concurrent requests gave one id to different posts, the first in the log wins. */
export function findKnownPosts(db: Queryable, externalIds: readonly string[]): Promise<Map<string, KnownPost>> {
  return findByExternalId(db, selectFirstPost(knownPostColumns), externalIds);
}

/** Finds the same posts as `findKnownPosts`, but only their ids. It does not check who can read them. */
export function findPostIds(db: Queryable, externalIds: readonly string[]): Promise<Map<string, { readonly postId: PostId }>> {
  const select = selectFirstPost(() => 'id as "postId", place');
  return findByExternalId(db, select, externalIds);
}

/** The rows of a removed post are in the tables with this prefix. */
type TablePrefix = '' | 'hidden_';

function selectFirstPost(columns: (prefix: TablePrefix) => string): string {
  const select = (prefix: TablePrefix, where: string) => `select ${columns(prefix)}
    from (select * from ${live}.${prefix}posts posts where ${where} offset 0) posts where not ${isDeleted('author_id')}`;
  const shown = select('', `${externalIdSql} = wanted.id`);
  const removed = select('hidden_', 'migrated_id = wanted.id or external_id = wanted.id');
  return `${shown} union all ${removed} order by place limit 1`;
}

function knownPostColumns(prefix: TablePrefix): string {
  return `id as "postId", place, author_id as "authorId", text, in_reply_to as "parentId", content_warning as "contentWarning", data, language,
      sensitive, media::json, string_to_array(topics, ' ') as topics, listed_mentions::json as "listedMentions",
      resolved_names::json as "resolvedNames",
      channel_id as "channelId", in_open_channel as "isInOpenChannel", closed as "isRestricted", migrated_id is not null as "isMigrated",
      edited_at is not null and exists (select from ${live}.post_edits where post_id = posts.id and not is_correction offset 0) as "isEdited",
      edited_at::float8 as "editedAt", coalesce(edit_count, 0) as "editCount",
      case when closed then 'FOLLOWERS' when unlisted then 'UNLISTED' else 'PUBLIC' end as visibility,
      array(select (select external_id from ${live}.external_users where user_id = (select id from ${live}.users where user_key = mentions.user_key))
        from ${live}.${prefix}mentions mentions where post_id = posts.id) as "mentionedIds",
      coalesce((select rule from ${live}.${prefix}answer_rules where thread_id = posts.id order by place desc limit 1), 'everybody') as "replyRule",
      (select json_build_object('authority', authority, 'restorableUntil', restorable_until) from ${live}.post_removals where post_id = posts.id) as removal,
      (select changed_at::float8 from ${live}.removal_changes where post_id = posts.id) as "removalChangedAt",
      ${lockOf('posts.id')} as "lockedBy", ${prefix ? deletedAsOf('posts.id') : 'null::float8'} as "deletedAsOf",
      (select changed_at::float8 from ${live}.thread_locks where thread_id = posts.id order by place desc limit 1) as "lockChangedAt"`;
}

/** By external id. It omits the channels that are deleted permanently. */
export function findKnownChannels(db: Queryable, externalIds: readonly string[]): Promise<Map<string, KnownChannel>> {
  return findByExternalId(
    db,
    `select id as "channelId", name, description, access, posting, ${deletedAsOf('channels.id')} as "deletedAsOf"
      from ${live}.external_users link join ${live}.channels on channels.id = link.user_id where link.external_id = wanted.id limit 1`,
    externalIds,
  );
}

/** Omits deleted channels. */
export async function findChannelsById(
  db: Queryable,
  ids: readonly UserId[],
): Promise<{ id: UserId; isOpen: boolean; externalId: string | null }[]> {
  if (ids.length === 0) return [];
  return db.query({
    text: `select id, access = 'OPEN' as "isOpen", (select external_id from ${live}.external_users where user_id = id) as "externalId"
      from ${live}.channels where id = any($1::uuid[]) and not ${isGone('channels.id')}`,
    values: [plainArray([...new Set(ids)])],
  });
}

/** Whether the channel has a post that the product does not have. */
export async function hasOwnPosts(db: Queryable, channelId: UserId): Promise<boolean> {
  const text = `select from ${live}.posts where ${isInChannel('$1')} and ${externalIdSql} is null limit 1`;
  return (await db.query({ text, values: [channelId] })).length > 0;
}

/** Returns one result for each of `wanted`. */
export async function findKnownRecords(
  db: Queryable,
  wanted: readonly (RecordKey & { readonly userId: UserId | undefined })[],
): Promise<(KnownRecord | undefined)[]> {
  const rows = await db.query<{ record: KnownRecord | null }>({
    text: `select (select json_build_object('recordId', id, 'postId', post_id, 'data', data) from ${live}.records
        where (user_id, collection, key) = ((item ->> 'userId')::uuid, item ->> 'collection', item ->> 'key') limit 1) as record
      from jsonb_array_elements($1) with ordinality as wanted (item, number) order by number`,
    values: [JSON.stringify(wanted)],
  });
  return rows.map(({ record }) => record ?? undefined);
}

/** Returns those of the names, given by `nameIdOf`, that an account has or had. */
export async function findUsedNames(db: Queryable, nameIds: readonly UserId[]): Promise<Set<UserId>> {
  if (nameIds.length === 0) return new Set();
  const rows = await db.query<{ id: UserId }>({
    text: `select id from ${live}.users where id = any($1::uuid[]) union select name_id from ${live}.handles where name_id = any($1::uuid[])`,
    values: [plainArray(nameIds)],
  });
  return new Set(rows.map(({ id }) => id));
}

async function findByExternalId<Row>(db: Queryable, select: string, externalIds: readonly string[]): Promise<Map<string, Row>> {
  if (externalIds.length === 0) return new Map();
  const rows = await db.query<Row & { externalId: string }>({
    text: `select wanted.id as "externalId", found.* from unnest($1::text[]) as wanted (id), lateral (${select}) found`,
    values: [[...new Set(externalIds)]],
  });
  return new Map(rows.map((row) => [row.externalId, row]));
}

/** Runs `select` with the ids `one` and `other` of each row that has both, and returns what it finds. */
export async function findByPair<Row, Found extends object>(
  db: Queryable,
  select: string,
  rows: readonly Row[],
  pairOf: (row: Row) => readonly [string | undefined, string | undefined],
): Promise<Map<Row, Found>> {
  const wanted = rows.filter((row) => !pairOf(row).includes(undefined));
  if (wanted.length === 0) return new Map();
  const found = await db.query<Found & { number: number }>({
    text: `select number::int, found.* from unnest($1::uuid[], $2::uuid[]) with ordinality as wanted (one, other, number), lateral (${select}) found`,
    values: [0, 1].map((side) => plainArray(wanted.map((row) => pairOf(row)[side]!))),
  });
  return new Map(found.map((each) => [wanted[each.number - 1]!, each]));
}
