import { positionOrNull } from '../../../../events/position.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import type { LogId, UserId } from '../../../../events/ids.ts';
import { entryRows, type EntryColumns } from '../../../model/rows/entry-row.ts';
import { Entry } from '../entry.ts';
import { TimelineIndex } from './timeline-index.ts';
import { bytesPerEntryMin, entriesPerOwnerMax } from './entry-lists.ts';
import { findCheckpoint } from '../../../../projections/runner/checkpoints.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { mentionsColumn, noMentions, type MentionsColumn } from '../../../model/rows/resolved-post.ts';
import { isAuthorsHistory, isChannelsHistory, isInAuthorsChannels } from '../../../visibility/timelines-sql.ts';
import type { FollowOption } from '../../../graph/follow-options/events.ts';

/** Small enough that processing one fetch barely delays requests. */
const rowsPerFetch = 250;

/** Returns the SQL source to load in place of a table. The newest public posts are always loaded from the whole table. */
export type TableSource = (
  table:
    | 'absences'
    | 'blocks'
    | 'channel_managers'
    | 'domain_blocks'
    | 'mutes'
    | 'limitations'
    | 'locks'
    | 'followed_tags'
    | 'follows'
    | 'follow_options'
    | 'posts'
    | 'reposts',
) => string;
const allRows: TableSource = (table) => `${live}.${table}`;

/** Builds an index from the read model. `db` must be a transaction with a consistent snapshot. */
export async function loadTimelineIndex(
  db: Queryable,
  log: { id: LogId },
  bytesMax: number,
  { rowsOf = allRows, postsBytesMax }: { rowsOf?: TableSource; postsBytesMax?: number | undefined } = {},
): Promise<TimelineIndex> {
  const checkpoint = await findCheckpoint(db, live);
  const index = new TimelineIndex(positionOrNull(log.id, checkpoint?.place ?? null), checkpoint?.generation);
  await loadRelations(db, index, rowsOf);
  await loadHistoryOwners(db, index, rowsOf);
  await loadChannelAuthors(db, index, rowsOf);
  await loadEntries(db, log.id, index, index.memoryLimit(bytesMax, postsBytesMax), rowsOf);
  return index;
}

async function loadHistoryOwners(db: Queryable, index: TimelineIndex, rowsOf: TableSource): Promise<void> {
  const text = `select author_id as id, (max(created_at) filter (where remote is not null))::float8 as newest from ${rowsOf('posts')}
      where ${isAuthorsHistory} group by author_id
    union all select channel_id, null from ${rowsOf('posts')} where ${isChannelsHistory} group by channel_id
    union all select id, ${Number.MAX_SAFE_INTEGER} from ${live}.users where host is not null and remote_profile like '%"group":true%'`;
  for await (const rows of fetchBatches<{ id: UserId; newest: number | null }>(db, text))
    for (const { id, newest } of rows) index.addHistory(id, newest ?? undefined);
}

async function loadChannelAuthors(db: Queryable, index: TimelineIndex, rowsOf: TableSource): Promise<void> {
  const selects = Object.values(isInAuthorsChannels).map((part) => `select author_id as id from ${rowsOf('posts')} where ${part}`);
  for await (const rows of fetchBatches<{ id: UserId }>(db, selects.join(' union '))) for (const { id } of rows) index.addChannelAuthor(id);
}

async function loadRelations(db: Queryable, { relations }: TimelineIndex, rowsOf: TableSource): Promise<void> {
  type InactiveAccount = { user_id: UserId; state: 'suspended' | 'leaving' | 'gone' };
  for await (const rows of fetchBatches<InactiveAccount>(db, `select user_id, state from ${rowsOf('absences')}`))
    for (const row of rows) relations.addInactive(row.user_id, row.state);
  for await (const rows of fetchBatches<{ blocker: UserId; blocked: UserId }>(db, `select blocker, blocked from ${rowsOf('blocks')}`))
    for (const row of rows) relations.addBlock(row.blocker, row.blocked);
  for await (const rows of fetchBatches<{ muter: UserId; muted: UserId }>(db, `select muter, muted from ${rowsOf('mutes')}`))
    for (const row of rows) relations.addMute(row.muter, row.muted);
  for await (const rows of fetchBatches<{ user_id: UserId }>(db, `select user_id from ${rowsOf('limitations')}`))
    for (const row of rows) relations.limited.add(row.user_id);
  for await (const rows of fetchBatches<{ user_id: UserId }>(db, `select user_id from ${rowsOf('locks')}`))
    for (const row of rows) relations.everPrivate.add(row.user_id);
  for await (const rows of fetchBatches<{ user_id: UserId; tag: string }>(db, `select user_id, tag from ${rowsOf('followed_tags')}`))
    for (const row of rows) relations.tags.add(row.user_id, row.tag);
  type DomainBlock = { user_id: UserId; domain: string };
  for await (const rows of fetchBatches<DomainBlock>(db, `select user_id, domain from ${rowsOf('domain_blocks')}`))
    for (const row of rows) relations.blockedDomains.add(row.user_id, row.domain);
  type Manager = { user_id: UserId; channel_id: UserId };
  for await (const rows of fetchBatches<Manager>(db, `select user_id, channel_id from ${rowsOf('channel_managers')}`))
    for (const row of rows) relations.managedChannels.add(row.user_id, row.channel_id);
  type ChosenOption = { follower: UserId; followee: UserId; option: FollowOption };
  for await (const rows of fetchBatches<ChosenOption>(db, `select follower, followee, option from ${rowsOf('follow_options')}`))
    for (const row of rows) relations.addFollowOption(row.follower, row.followee, row.option);
  const follows = `select follower, string_agg(uuid_send(followee), '') as followees from ${rowsOf('follows')} group by follower`;
  for await (const rows of fetchBatches<{ follower: UserId; followees: Buffer }>(db, follows))
    for (const row of rows) relations.addFollowees(row.follower, row.followees);
}

/** Loads the newest entries that fit in `bytesMax`. One extra public post is loaded, so that its eviction records that older ones exist. */
async function loadEntries(db: Queryable, logId: LogId, index: TimelineIndex, bytesMax: number, rowsOf: TableSource): Promise<void> {
  type Columns = EntryColumns & MentionsColumn & { readonly reacted_at: string | null; readonly migrated_at?: string | null };
  const toEntry = (found: Columns) => {
    const migrated = found.migrated_at ? { migratedAt: Number(found.migrated_at) } : undefined;
    const repost = found.reposted_by === null ? null : { by: found.reposted_by, at: Number(found.reacted_at), ...migrated };
    return new Entry(entryRows.toRow(logId, found), repost, found.mentioned_ids ?? noMentions);
  };
  for await (const rows of fetchBatches<Columns>(db, selectNewestPublic(entriesPerOwnerMax + 1)))
    for (const row of rows) index.addPublic(toEntry(row));
  // Entries over the per-owner limit use no memory, so without a row limit a few very active users could cause a full table scan.
  let rowsLeft = bytesMax / bytesPerEntryMin;
  for await (const rows of fetchBatches<Columns>(db, selectNewestEntries(rowsOf))) {
    if (index.bytes >= bytesMax || rowsLeft <= 0) {
      index.entries.markNotLoadedUpTo(Number(rows[0]!.place));
      break;
    }
    for (const row of rows) index.add(toEntry(row), 'oldest');
    rowsLeft -= rows.length;
  }
  index.shrinkTo(bytesMax);
}

/** `offset 0` forces a plan that returns its first rows immediately. */
const selectNewestEntries = (rowsOf: TableSource) => `
    select found.* from (
      select place, id as post_id, null::uuid as reposted_by, null::bigint as reacted_at, null::bigint as migrated_at
      from ${rowsOf('posts')} where not history
      union all select place, post_id, user_id, reacted_at, migrated_at from ${rowsOf('reposts')} where in_timelines order by place desc
    ) newest, lateral (select entry.reacted_at, entry.migrated_at, ${entryRows.columns}, ${mentionsColumn} from (select newest.*) ${entryRows.from} offset 0) found
    order by newest.place desc`;

const selectNewestPublic = (count: number) => `
    select null::bigint as reacted_at, ${entryRows.columns}, ${mentionsColumn} from (
      select place, id as post_id, null::uuid as reposted_by from ${live}.posts where not unlisted and not history order by place desc limit ${count}
    ) ${entryRows.from} order by entry.place`;

async function* fetchBatches<Row extends object>(db: Queryable, query: string): AsyncGenerator<readonly Row[]> {
  await db.query({ text: `declare timeline_state no scroll cursor for ${query}` });
  const fetch = () => Promise.allSettled([db.query<Row>({ text: `fetch ${rowsPerFetch} from timeline_state` })]);
  let next = fetch();
  try {
    for (;;) {
      const [fetched] = await next;
      if (fetched.status === 'rejected') throw fetched.reason;
      if (fetched.value.length === 0) break;
      // Prefetch the next rows while the caller processes these.
      next = fetch();
      yield fetched.value;
    }
  } finally {
    const [last] = await next;
    if (last.status === 'fulfilled') await db.query({ text: 'close timeline_state' });
  }
}
