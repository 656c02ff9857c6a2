import { limits } from '../../../config/limits.ts';
import type { RecordedCommit } from '../../../events/event-log.ts';
import type { DomainEvent } from '../../../events/event-types.ts';
import { streamOwner } from '../../../events/ids.ts';
import { plainArray } from '../../../projections/postgres/database.ts';
import type { AfterBatchHook } from '../../../projections/tables/create-projection.ts';
import { inSchema } from '../../../projections/tables/table-sql.ts';
import { live } from '../../model/sql/live-schema.ts';
import { isDeleted } from '../../visibility/accounts-sql.ts';
import { threadOf } from '../threads/rules.ts';

// A user's notifications list their followed threads by the position of the latest reply. Looking that up on each read would be slow for a
// user who follows many threads, and copying it to each follower would be slow for a thread that has many. It is therefore copied only
// while a thread has few followers. `followed_threads.latest_reply` is
//
// - the position of the latest reply, even if that was deleted,
// - 0 if there has been none since the user began to follow, or
// - null if the thread has too many followers, and readers must use `latestReplyOf`.

export const latestReplyOf = (thread: string, schema: string = live): string =>
  `(select max(link.place) from ${schema}.thread_links link where link.thread_id = ${thread})`;

/** `threads` selects their ids. The rows of deleted users do not count, because `forgetDeletedFollowers` runs afterward. */
function refreshSql(threads: string): string {
  const hasFewFollowers = `not exists (select from schema.followed_threads follower
    where thread_id = changed.id and not ${isDeleted('follower.user_id', 'schema')} offset ${limits.threadFanOutMax})`;
  const value = 'case when thread.latest > follower.place then thread.latest else 0 end';
  return `with thread as materialized (
      select id, ${hasFewFollowers} as is_copied, ${latestReplyOf('changed.id', 'schema')} as latest from (${threads}) changed (id)),
    crowded as (update schema.followed_threads set latest_reply = null
      where thread_id = any(array(select id from thread where not is_copied)) and latest_reply is not null)
    update schema.followed_threads follower set latest_reply = ${value}
    from thread, lateral (select ctid as address from schema.followed_threads where thread_id = thread.id offset 0) found
    where is_copied and follower.ctid = found.address and latest_reply is distinct from ${value}`;
}

const refreshChanged = refreshSql(`select ${threadOf('post.id', 'schema')} from unnest($1::uuid[]) post (id) union select unnest($1::uuid[])
  union select followed.* from unnest($2::uuid[]) deleted (id),
    lateral (select thread_id from schema.followed_threads where user_id = deleted.id offset 0) followed`);

/** A post of the thread whose replies or followers the event changes. */
function changedBy(event: DomainEvent): string | undefined {
  if (event.type === 'PostCreated') return (event.inReplyTo ?? event.details?.channel) && event.postId;
  if (event.type === 'DeletedReplyLinked') return event.postId;
  return event.type === 'ThreadFollowed' || event.type === 'ThreadUnfollowed' ? event.threadId : undefined;
}

const deletedIn = (commits: readonly RecordedCommit[]) =>
  commits.flatMap(({ stream, events }) => (events.some(({ type }) => type === 'AccountDeleted') && streamOwner(stream)) || []);

const copyLatestReplies: AfterBatchHook = {
  after: ['PostCreated', 'DeletedReplyLinked', 'ThreadFollowed', 'ThreadUnfollowed', 'AccountDeleted'],
  statements(schema, commits) {
    const lists = [commits.flatMap(({ events }) => events.flatMap((event) => changedBy(event) ?? [])), deletedIn(commits)];
    if (lists.every(({ length }) => length === 0)) return [];
    return [{ name: `${schema} copy latest replies`, text: inSchema(refreshChanged, schema), values: lists.map(plainArray) }];
  },
  afterLoad: refreshSql('select distinct thread_id from schema.followed_threads'),
};

const forgetDeletedFollowers: AfterBatchHook = {
  after: ['AccountDeleted'],
  statements: (schema, commits) => [
    { text: `delete from ${schema}.followed_threads where user_id = any($1::uuid[])`, values: [plainArray(deletedIn(commits))] },
  ],
  afterLoad: `delete from schema.followed_threads where ${isDeleted('followed_threads.user_id', 'schema')}`,
};

export const threadFollowHooks = [copyLatestReplies, forgetDeletedFollowers];
