import { test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import type { ScheduleId } from '../../../../src/network/content/scheduled-posts/schedule-id.ts';
import { annRegistered, given, post1, post2 } from '../../../support/given.ts';

const scheduleId = post2 as string as ScheduleId;
const schedule = { type: 'SchedulePost', scheduleId, postId: post1, scheduledAt: 9, isPast: false, text: 'hi' } as const;
const scheduled = { type: 'PostScheduled', scheduleId, revision: 1, scheduledAt: 9, text: 'hi' } as const;
const publish = { type: 'PublishScheduledPost', scheduleId, revision: 1, postId: post1, text: 'hi' } as const;

test('records the post and the end of its schedule together', () =>
  given(annRegistered, scheduled)
    .when(publish)
    .isAcceptedWith({ type: 'PostCreated', postId: post1, text: 'hi' }, { type: 'ScheduledPostPublished', scheduleId }));

test.each([
  { type: 'ScheduledPostPublished', scheduleId },
  { type: 'ScheduledPostCanceled', scheduleId },
  { type: 'ScheduledPostFailed', scheduleId, code: 'account-suspended' },
  { ...scheduled, revision: 2 },
] as const)('a gateway that has not seen $type can neither publish nor fail the post', (event) => {
  const history = given(annRegistered, scheduled, event);
  history.when(publish).isRejectedWith('scheduled-post-not-found');
  history.when({ ...publish, type: 'FailScheduledPost', code: 'blocked', byOperator: true }).isRejectedWith('scheduled-post-not-found');
});

test('an update does not bring back a published post', () =>
  given(annRegistered, scheduled, { type: 'ScheduledPostPublished', scheduleId })
    .when({ ...schedule, type: 'UpdateScheduledPost' })
    .isRejectedWith('scheduled-post-not-found'));

test('a deleted account publishes nothing', () =>
  given(annRegistered, scheduled, { type: 'AccountDeleted' }).when(publish).isRejectedWith('user-not-found'));

test('limits the number of scheduled posts', () => {
  const others = Array.from({ length: limits.scheduledPostsMax }, (_, index) => ({ ...scheduled, scheduleId: `${index}` as ScheduleId }));
  given(annRegistered, ...others)
    .when(schedule)
    .isRejectedWith('too-many-scheduled-posts');
  given(annRegistered, ...others.slice(1))
    .when(schedule)
    .isAcceptedWith(scheduled);
});
