import { readModelTable } from '../../model/declarations/table.ts';
import type { EventContext } from '../../../projections/tables/table.ts';
import { selectRewordings } from '../../content/polls/versions.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { isMeantFor } from '../../visibility/sql.ts';
import { forEachKind, ofPost, type Source } from './source.ts';
import { isAlsoMention } from './stored.ts';
import { ifFollowersOnly } from '../../content/narrowing/events.ts';

/** The event does not list its recipients. It adds one template row, which `completedBy` expands to one row per recipient. */
const templateRow =
  (kind: string) =>
  ({ postId }: { readonly postId: PostId }, { user, time, place }: EventContext) => ({
    post_id: postId,
    recipient: user,
    cause: String(place),
    kind,
    actor: user,
    notified_at: time,
  });

/** Users who reposted or quoted a post are notified of its next edit. A poll's voters and author are notified when it ends. */
export const postUpdates = readModelTable({
  name: 'post_news',
  columns: {
    post_id: 'uuid not null',
    recipient: 'uuid not null',
    // `repost`, `poll`, or the id of the quoting post.
    // Voters are notified of every edit that rewords the poll. That cause is `#` plus the edit's position, which sorts before the others.
    cause: 'text collate "C" not null',
    kind: 'text collate "C" not null',
    actor: 'uuid not null',
    place: 'bigint not null',
    // Milliseconds since the epoch.
    notified_at: 'bigint not null',
  },
  key: ['post_id', 'recipient', 'cause'],
  indexes: { post_news_by_kind: '(recipient, kind, place)', post_news_by_cause: '(cause, post_id, recipient)' },
  addedBy: { PostEdited: (edit, about) => (edit.history ? [] : templateRow('EDIT')(edit, about)), PollEnded: templateRow('POLL') },
  // Remote users get no rows, because their own servers notify them.
  completedBy: `
    select distinct on (1, 2, 3) batch.post_id, notified.id, notified.cause, kind, actor, batch.place, notified_at from batch cross join lateral (
      select user_id as id, 'repost' as cause, place from schema.reposts where kind = 'EDIT' and post_id = batch.post_id and user_id <> actor
      union all select author_id, post_id::text, place from (table schema.quotes union all table schema.hidden_quotes) quotes
        where kind = 'EDIT' and quoted_id = batch.post_id and author_id <> actor
      union all select user_id, 'poll', place from schema.votes where kind = 'POLL' and post_id = batch.post_id
      union all select user_id, '#' || batch.place, place from schema.votes where kind = 'EDIT' and post_id = batch.post_id and user_id <> actor
        and batch.place in (${selectRewordings('schema', 'batch.post_id')})
      union all select actor, 'poll', 0 where kind = 'POLL') notified
    where notified.place < batch.place and not exists (select from schema.absences where user_id = notified.id and state <> 'suspended')
      and not exists (select from schema.users where users.id = notified.id and host is not null)
    order by 1, 2, 3, batch.place`,
  removedBy: {
    PostDeleted: ({ postId }) => [{ post_id: postId }, { cause: postId }],
    QuoteRevoked: ({ postId }) => ({ cause: postId }),
    RepostUndone: ({ postId }, { user }) => ({ post_id: postId, recipient: user, cause: 'repost' }),
    PostNarrowed: ifFollowersOnly((postId) => ({ post_id: postId, cause: 'repost' })),
  },
  appendedByReplay: true,
  completedAfterLoad: 'true',
  onAccountDeletion: { deleteBy: ['recipient'] },
});

const kinds = ['EDIT', 'POLL'] as const;
const selectUpdates = (recipient: string): string => `select * from ${live}.post_news where recipient = ${recipient}`;

/**
 * There is one notification per post and kind, plus one for each rewording of a poll. `is true` keeps PostgreSQL from looking for an earlier
 * one in the index by kind.
 */
const isFirstOrRewording = `(event.cause like '#%' or not exists (select from ${live}.post_news first
  where (first.post_id, first.recipient) = (event.post_id, event.recipient) and (first.kind = event.kind) is true
    and (first.place, first.cause) < (event.place, event.cause) offset 0))`;

export const postUpdateSource: Source = {
  kinds,
  hasRows: ({ recipient }) => `exists (${selectUpdates(recipient)})`,
  rows: (scope) => forEachKind(scope, kinds, selectUpdates(scope.recipient)),
  isValid: ({ recipient }) => `${isFirstOrRewording} and not ${isAlsoMention(recipient)}
    and ${ofPost(isMeantFor(recipient, 'post'))}`,
};
