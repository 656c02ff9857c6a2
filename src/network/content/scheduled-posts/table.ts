import type { EventContext } from '../../../projections/tables/table.ts';
import { readModelTable } from '../../model/table.ts';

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
    failure: 'text',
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
      failure: null,
    }),
  },
  changedBy: { ScheduledPostFailed: (event, context) => ({ ...keyOf(event, context), failure: event.code }) },
  removedBy: { PostScheduled: keyOf, ScheduledPostCanceled: keyOf, ScheduledPostPublished: keyOf },
  onAccountDeletion: { deleteBy: ['author_id'] },
});
