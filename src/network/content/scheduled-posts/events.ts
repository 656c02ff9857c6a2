import { defineEvent, defineIdEvent, isId, isText } from '../../../events/event-types.ts';
import type { PostId } from '../../model/post-id.ts';
import { isPostDetails, type PostDetails } from '../posts/details.ts';
import { eraseContent } from '../posts/redaction.ts';
import type { ScheduleId } from './schedule-id.ts';

/** Replaces any earlier revision. */
export type PostScheduled = {
  readonly type: 'PostScheduled';
  readonly scheduleId: ScheduleId;
  readonly revision: number;
  /** Milliseconds since the epoch. */
  readonly scheduledAt: number;
  readonly text: string;
  readonly parentId?: PostId;
  /** A poll's `endsAt` is calculated again when the post is published. */
  readonly details?: PostDetails;
};
type ScheduledPostCanceled = { readonly type: 'ScheduledPostCanceled'; readonly scheduleId: ScheduleId };
/** Follows `PostCreated` in the same commit. */
type ScheduledPostPublished = { readonly type: 'ScheduledPostPublished'; readonly scheduleId: ScheduleId };
/** The author keeps the draft. `code` is the code of a user error. */
type ScheduledPostFailed = { readonly type: 'ScheduledPostFailed'; readonly scheduleId: ScheduleId; readonly code: string };

const scheduleKey = ({ scheduleId }: { readonly scheduleId: ScheduleId }) => `scheduled ${scheduleId}`;

export const scheduledPostEvents = {
  PostScheduled: defineEvent<PostScheduled, [ScheduleId, number, number, string, PostId | null, PostDetails | null]>({
    version: 1,
    generation: 5,
    personal: ['text', 'parentId', 'details'],
    redaction: {
      ends: scheduleKey,
      rules: [
        {
          fields: ['text', 'parentId', 'details'],
          until: scheduleKey,
          redact: ({ details, parentId: _parentId, ...post }) => ({ ...post, ...eraseContent(details) }),
        },
      ],
    },
    toFields: (post) => [post.scheduleId, post.revision, post.scheduledAt, post.text, post.parentId ?? null, post.details ?? null],
    fits: ([scheduleId, revision, scheduledAt, text, parentId, details, ...rest]) =>
      isId(scheduleId) &&
      [revision, scheduledAt].every(Number.isSafeInteger) &&
      isText(text) &&
      (parentId === null || isId(parentId)) &&
      (details === null || isPostDetails(details)) &&
      rest.length === 0,
    fromFields: ([scheduleId, revision, scheduledAt, text, parentId, details]) => ({
      type: 'PostScheduled',
      scheduleId,
      revision,
      scheduledAt,
      text,
      ...(parentId && { parentId }),
      ...(details && { details }),
    }),
  }),
  ScheduledPostCanceled: defineIdEvent<ScheduledPostCanceled>('ScheduledPostCanceled', 'scheduleId', 5, { ends: scheduleKey }),
  ScheduledPostPublished: defineIdEvent<ScheduledPostPublished>('ScheduledPostPublished', 'scheduleId', 5, { ends: scheduleKey }),
  ScheduledPostFailed: defineEvent<ScheduledPostFailed, [ScheduleId, string]>({
    version: 1,
    generation: 5,
    personal: [],
    toFields: ({ scheduleId, code }) => [scheduleId, code],
    fits: (fields) => fields.length === 2 && isId(fields[0]) && isText(fields[1]),
    fromFields: ([scheduleId, code]) => ({ type: 'ScheduledPostFailed', scheduleId, code }),
  }),
};
