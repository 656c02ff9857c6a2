import type { UserEvent } from '../events/event-types.ts';
import type { PostId } from './model/values/post-id.ts';
import type { UserId } from '../events/ids.ts';
import { runAll } from '../projections/postgres/database.ts';
import { inSchema } from '../projections/tables/table-sql.ts';
import type { CleanUp } from '../projections/projection.ts';
import { applyRemovals } from '../projections/tables/row-fold.ts';
import type { Table } from '../projections/tables/table.ts';
import { authorIndexOrder } from './content/posts/tables.ts';
import { releaseRemovedPosts } from './content/removals/hiding.ts';
import { refreshPopularPosts } from './feeds/ranked/popularity/popular-posts.ts';

// A deleted account is hidden immediately (identity/accounts/inactive-accounts.ts). Its rows may be numerous, so they are removed in steps
// between event batches. Each step applies synthetic events, such as PostUnliked, that undo some of the user's actions and other users'
// interactions with them.

/** Steps are small, because they delay the projection of other users' events. */
const rowsPerStep = 100;

interface UndoRow {
  readonly type: UserEvent['type'];
  readonly user_id: UserId;
  /** The id of the post or of the other user. */
  readonly about: string;
  readonly author_id: UserId | null;
}

const authorIn = (table: string) => `(select author_id from schema.${table} where id = post_id)`;

/** Selects the user's reactions, and other users' reactions to the user's oldest posts. */
const selectReactions = (type: string, table: string) =>
  ['user_id = $1', 'post_id in (select id from oldest)']
    .map(
      (condition) => `(select '${type}', user_id, post_id, coalesce(${authorIn('posts')}, ${authorIn('hidden_posts')})
        from schema.${table} where ${condition} limit ${rowsPerStep})`,
    )
    .join(' union ');
const selectRelations = (type: string, table: string, from: string, to: string) =>
  [from, to]
    .map((column) => `(select '${type}', ${from}, ${to}, null::uuid from schema.${table} where ${column} = $1 limit ${rowsPerStep})`)
    .join(' union ');

/** Deleting a post cascades to all of its reactions, which could be too many for one step. The reactions are therefore removed first. */
const selectRowsToUndo = `
  with oldest as materialized (select id from schema.posts where author_id = $1 order by ${authorIndexOrder} limit ${rowsPerStep})
  select * from (
    (select 'PostDeleted' as type, $1::uuid as user_id, id as about, null::uuid as author_id from oldest
      where ${['likes', 'reposts', 'bookmarks'].map((table) => `not exists (select from schema.${table} where post_id = id)`).join(' and ')}
      and not exists (select from schema.notifications where about = id and kind not in ('REPLY', 'CONVERSATION', 'QUOTE')))
    union ${selectReactions('PostUnliked', 'likes')}
    union ${selectReactions('RepostUndone', 'reposts')}
    union ${selectReactions('BookmarkRemoved', 'bookmarks')}
    union ${selectRelations('UserUnfollowed', 'follows', 'follower', 'followee')}
    union ${selectRelations('UserUnfollowed', 'follow_requests', 'follower', 'followee')}
    union ${selectRelations('UserUnblocked', 'blocks', 'blocker', 'blocked')}
    union ${selectRelations('UserUnmuted', 'mutes', 'muter', 'muted')}
  ) rows limit ${rowsPerStep}`;

const deleteSome = (table: string, condition: string) => `delete from schema.${table} where ctid = any(array(
  select ctid from schema.${table} where ${condition} limit ${rowsPerStep})) returning 1`;

const deleteSomeNotifications = deleteSome('notifications', 'recipient = $1');

/** Undoing an action leaves these rows behind. They must go too, because erasure replaces the events that created them. */
const deleteSomeTraces = `with
  hidden as (${deleteSome('hidden_notifications', 'recipient = $1')}),
  reactions as (${deleteSome('notifications', 'actor = $1 and undone')}),
  follows as (${deleteSome('notifications', 'about = $1 and not undone')}),
  reposts as (${deleteSome('entries', 'owner_id = $1 and reposted')})
  table hidden union all table reactions union all table follows union all table reposts`;

function toUndoEvent({ type, about, author_id: authorId }: UndoRow): UserEvent {
  const post = { postId: about as PostId, authorId: authorId! };
  const other = about as UserId;
  if (type === 'UserUnfollowed') return { type, followeeId: other };
  if (type === 'UserUnblocked') return { type, blockedId: other };
  if (type === 'UserUnmuted') return { type, mutedId: other };
  if (type === 'PostUnliked' || type === 'RepostUndone') return { type, ...post };
  return { type: type as 'PostDeleted' | 'BookmarkRemoved', postId: post.postId };
}

/** Processes one account at a time in log order, so that a replay produces the same rows. */
export function accountCleanup(tables: readonly Table[]): CleanUp {
  const pendingDeletions = `from schema.absences where state = 'leaving'`;
  return {
    trigger: 'AccountDeleted',

    isNeeded: async (session, schema) => (await session.query({ text: inSchema(`select ${pendingDeletions} limit 1`, schema) })).length > 0,

    async step(session, schema) {
      const statement = (name: string, sql: string, ...values: string[]) => ({
        name: `${schema} ${name}`,
        text: inSchema(sql, schema),
        values,
      });
      const query = <Row extends object>(...parts: Parameters<typeof statement>) => session.query<Row>(statement(...parts));
      const [first] = await query<{ user_id: UserId; place: string }>(
        'leaving',
        `select user_id, place ${pendingDeletions} order by place limit 1`,
      );
      if (first === undefined) return false;
      const { user_id: user, place } = first;
      if (await releaseRemovedPosts(session, schema, tables, user)) return true;
      const rows = await query<UndoRow>('rows of leaving', selectRowsToUndo, user);
      const events = rows.map((row) => ({ event: toUndoEvent(row), context: { user: row.user_id, time: 0, place: Number(place) } }));
      await applyRemovals(session, schema, tables, events);
      const refresh = refreshPopularPosts(
        schema,
        events.map(({ event }) => event),
      );
      // Pipeline these statements instead of waiting for their results, to avoid delaying other users' events.
      if (rows.length > 0) await runAll(session, [...refresh, statement('notifications of leaving', deleteSomeNotifications, user)]);
      else if (
        (await query('notifications of leaving', deleteSomeNotifications, user)).length === 0 &&
        (await query('traces of leaving', deleteSomeTraces, user)).length === 0
      )
        await query('gone', `update schema.absences set state = 'gone' where user_id = $1`, user);
      return true;
    },
  };
}
