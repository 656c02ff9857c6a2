import { readPage, type List, type Page, type PageRange } from '../../../projections/pages.ts';
import type { Image } from '../../model/values/image.ts';
import type { DataJson } from '../../model/values/data.ts';
import type { LogId, UserId } from '../../../events/ids.ts';
import type { Poll } from '../../model/values/poll.ts';
import { type Position, positionParameter } from '../../../events/position.ts';
import { type PostId, postTime } from '../../model/values/post-id.ts';
import { type Queryable, plainArray } from '../../../projections/postgres/database.ts';
import type { RemoteContent } from '../../model/values/remote.ts';
import type { RemovalAuthority } from './authority.ts';
import { live } from '../../model/sql/live-schema.ts';
import { isDeleted } from '../../visibility/accounts-sql.ts';
import { isContestable } from '../../visibility/decisions-sql.ts';

// These queries check no permissions: see service/access.ts.

export interface PostOwners {
  readonly id: PostId;
  readonly authorId: UserId;
  readonly channelId: UserId | null;
}

export interface Removal extends PostOwners {
  /** The log position of the removal. */
  readonly place: string;
  readonly removedBy: RemovalAuthority;
  readonly removerId: UserId | null;
  readonly reason: string | null;
  /** Times are in milliseconds since the epoch. */
  readonly removedAt: number;
  readonly restorableUntil: number;
  /** That time has passed, but an appeal is open or still possible. */
  readonly isKeptForAppeal: boolean;
  readonly isInDeletedChannel: boolean;
  readonly storedAt: number;
  readonly migratedId: string | null;
  readonly remote: RemoteContent | null;
  readonly text: string;
  readonly contentWarning: string | null;
  readonly sensitive: boolean;
  readonly media: readonly Image[] | null;
  readonly poll: Poll | null;
  readonly data: DataJson | null;
  /** The post was edited, and not everyone could read it. */
  readonly hasPrivateEdits: boolean;
  /** The content is that of an earlier version. */
  readonly isEarlierVersion?: boolean;
}

export const removedPostTime = ({ id, storedAt, migratedId, remote }: Removal): number =>
  remote?.publishedAt ?? postTime(id, storedAt, migratedId);

/** The decision, as `entry`, behind the row `removal`. It is the last entry of the author's record before the removal. */
export const decisionOfRemoval = `(select * from ${live}.mod_record where removal.decision_id is not null
  and user_id = removal.author_id and place < removal.place order by place desc limit 1) entry`;

/** SQL conditions on `removal`. `now` is an SQL expression for milliseconds since the epoch. */
const isKeptForAppeal = (now: string): string =>
  `(restorable_until <= ${now} and exists (select from ${decisionOfRemoval} where ${isContestable(now)}))`;
const isKept = (now: string): string => `(restorable_until > ${now} or ${isKeptForAppeal(now)})`;
const isInDeletedChannel = `${isDeleted('removal.channel_id')} is true`;

export const hasExpired = (removal: Removal, now: number): boolean => removal.restorableUntil <= now && !removal.isKeptForAppeal;

const columns = (
  now: string,
): string => `removal.place, post.id, post.author_id as "authorId", post.channel_id as "channelId", authority as "removedBy",
  removal.by_id as "removerId",
  coalesce((select reason from ${live}.removal_reasons where post_id = removal.post_id),
    (select coalesce(nullif(words, ''), nullif(rule, '')) from ${decisionOfRemoval})) as reason,
  ${isKeptForAppeal(now)} as "isKeptForAppeal", ${isInDeletedChannel} as "isInDeletedChannel",
  removed_at::float8 as "removedAt", restorable_until::float8 as "restorableUntil", created_at::float8 as "storedAt", migrated_id as "migratedId",
  remote::json, text, content_warning as "contentWarning", sensitive, media::json, poll::json, data,
  (closed and not in_open_channel and edit_count > 0) is true as "hasPrivateEdits"`;

const from = `removal cross join lateral (select * from ${live}.hidden_posts where id = removal.post_id offset 0) post`;

export const selectRemovals = (now: string): string => `select ${columns(now)} from ${live}.post_removals ${from}`;

export async function findRemovals(db: Queryable, ids: readonly PostId[], now: number): Promise<(Removal | undefined)[]> {
  const rows = await db.query<Removal>({
    name: 'removals',
    text: `${selectRemovals('$2::bigint')} where post_id = any($1::uuid[])`,
    values: [plainArray(ids), Math.floor(now)],
  });
  const byId = new Map(rows.map((row) => [row.id, row]));
  return ids.map((id) => byId.get(id));
}

const listOf = (name: string, owner: string): List => ({
  name,
  schema: live,
  entries: (condition) => `select * from ${live}.post_removals removal where ${isKept('$3::bigint')} and ${owner} and ${condition}`,
});

/** An author's removed posts or, without one, all that a server key can restore. */
export function readRemovals(db: Queryable, logId: LogId, authorId: UserId | null, now: number, range: PageRange): Promise<Page<Removal>> {
  const list = authorId
    ? listOf('own-removals', 'author_id = $4')
    : listOf('server-removals', `authority <> 'STAFF' and not (${isInDeletedChannel})`);
  const rows = { columns: columns('$3::bigint'), from, toRow: (_: LogId, found: Removal) => found };
  return readPage<Removal, Removal>(db, logId, list, rows, range, [Math.floor(now), ...(authorId ? [authorId] : [])]);
}

/** The post that a decision removed, unless it is too late or something else has happened to the post since. */
export async function findRemovalByDecision(
  db: Queryable,
  authorId: UserId,
  decisionId: string,
  now: number,
): Promise<Removal | undefined> {
  const text = `${selectRemovals('$3::bigint')}
    where removal.author_id = $1 and decision_id = $2 and ${isKept('$3::bigint')} and not (${isInDeletedChannel})`;
  return (await db.query<Removal>({ text, values: [authorId, decisionId, Math.floor(now)] }))[0];
}

export async function findRemovedPostIdAt(db: Queryable, position: Position, handle: string): Promise<PostId | undefined> {
  const text = `select post.id from ${live}.hidden_posts post join ${live}.users on users.id = author_id where post.place = $1 and handle = $2`;
  return (await db.query<{ id: PostId }>({ text, values: [positionParameter(position), handle] }))[0]?.id;
}

/** Finds a live, removed or deleted post, unless its author's account is deleted. */
export async function findPostOwners(db: Queryable, id: PostId): Promise<PostOwners | undefined> {
  const text = `select post_id as id, owner_id as "authorId", channel_id as "channelId" from ${live}.entries
    where post_id = $1 and not reposted and not ${isDeleted('entries.owner_id')}`;
  return (await db.query<PostOwners>({ name: 'post-owners', text, values: [id] }))[0];
}

/** Each removed post as `hidden`, with its `removal`. That row is null if a repair has given the removal up. */
export const allRemovedPosts = `(select * from ${live}.hidden_post_ids where not ${isDeleted('hidden_post_ids.author_id')}) hidden
  left join ${live}.post_removals removal on post_id = hidden.id`;

export function findNextToPurge(
  db: Queryable,
  now: number,
): Promise<{ readonly id: PostId; readonly authorId: UserId; readonly due: number }[]> {
  const text = `select id, hidden.author_id as "authorId", coalesce(restorable_until, 0)::float8 as due from ${allRemovedPosts}
    where ${isKeptForAppeal('$1::bigint')} is not true order by due limit 1000`;
  return db.query({ text, values: [Math.floor(now)] });
}
