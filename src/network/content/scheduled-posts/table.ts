import type { EventContext } from '../../../projections/tables/table.ts';
import { readModelTable } from '../../model/declarations/table.ts';

const keyOf = ({ scheduleId }: { readonly scheduleId: string }, { user }: EventContext) => ({ author_id: user, id: scheduleId });

/** Posts that are waiting for their time, or that could not be published. */
export const scheduledPosts = readModelTable({
  name: 'scheduled_posts',
  columns: {
    author_id: 'uuid not null',
    id: 'uuid not null',
    place: 'bigint not null',
    revision: 'int not null',
    // Milliseconds since the epoch.
    scheduled_at: 'bigint not null',
    text: 'text not null',
    parent_id: 'uuid',
    // `PostDetails` as JSON.
    details: 'text not null',
    with_server_key: 'boolean not null',
    failure: 'text',
    rule_message: 'text',
  },
  key: ['author_id', 'id'],
  indexes: { scheduled_posts_by_time: '(scheduled_at, id) where failure is null' },
  addedBy: {
    PostScheduled: (post, context) => ({
      ...keyOf(post, context),
      revision: post.revision,
      scheduled_at: post.scheduledAt,
      text: post.text,
      parent_id: post.parentId ?? null,
      details: JSON.stringify(post.details ?? {}),
      with_server_key: post.withServerKey ?? false,
      failure: null,
      rule_message: null,
    }),
  },
  changedBy: {
    ScheduledPostFailed: (event, context) => ({ ...keyOf(event, context), failure: event.code, rule_message: event.ruleMessage || null }),
  },
  removedBy: { PostScheduled: keyOf, ScheduledPostCanceled: keyOf, ScheduledPostPublished: keyOf },
  onAccountDeletion: { deleteBy: ['author_id'] },
});
