import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { parsePostId } from '../../model/post-id.ts';
import { isPostDetails } from '../posts/details.ts';
import { eraseContent, isErasedPost } from '../posts/redaction.ts';
import { parseScheduleId, type ScheduleId } from './schedule-id.ts';

const scheduleKey = ({ scheduleId }: { readonly scheduleId: ScheduleId }) => `scheduled ${scheduleId}`;

export const scheduledPostEvents = {
  /** Replaces any earlier revision. */
  PostScheduled: defineEvent('PostScheduled', {
    generation: 5,
    fields: {
      scheduleId: field.id(parseScheduleId),
      revision: field.integer,
      /** Milliseconds since the epoch. */
      scheduledAt: field.integer,
      text: field.text.personal(),
      parentId: field.id(parsePostId).optional().personal(),
      /** A poll's `endsAt` is calculated again when the post is published. */
      details: field.matching(isPostDetails).optional().personal(),
    },
    affects: [],
    redaction: {
      ends: scheduleKey,
      rules: [
        {
          fields: ['text', 'parentId', 'details'],
          until: scheduleKey,
          repair: (post) => isErasedPost(post) && { type: 'ScheduledPostCanceled', scheduleId: post.scheduleId },
          redact: ({ details, parentId: _parentId, ...post }) => ({ ...post, ...eraseContent(details) }),
        },
      ],
    },
  }),
  ScheduledPostCanceled: defineEvent('ScheduledPostCanceled', {
    generation: 5,
    fields: { scheduleId: field.id(parseScheduleId) },
    affects: [],
    redaction: { ends: scheduleKey },
  }),
  /** Follows `PostCreated` in the same commit. */
  ScheduledPostPublished: defineEvent('ScheduledPostPublished', {
    generation: 5,
    fields: { scheduleId: field.id(parseScheduleId) },
    affects: [],
    redaction: { ends: scheduleKey },
  }),
  /** The author keeps the draft. `code` is the code of a user error. */
  ScheduledPostFailed: defineEvent('ScheduledPostFailed', {
    generation: 5,
    fields: { scheduleId: field.id(parseScheduleId), code: field.text },
    affects: [],
  }),
};
