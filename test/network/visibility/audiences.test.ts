import { expect, test } from 'vitest';
import { decodeCommit, encodeCommit, generationOf } from '../../../src/events/codec.ts';
import type { DomainEvent } from '../../../src/events/event-types.ts';
import { userStreamOf, type LogId, type UserId } from '../../../src/events/ids.ts';
import { audienceDetailsOf, inChannel, type PostDetails } from '../../../src/network/content/posts/details.ts';
import { inheritAudience } from '../../../src/network/content/posts/targets.ts';
import type { ScheduleId } from '../../../src/network/content/scheduled-posts/schedule-id.ts';
import { eventTypes } from '../../../src/network/events.ts';
import { Removal } from '../../../src/network/feeds/timelines/subscriptions/items.ts';
import type { PostRow } from '../../../src/network/model/rows/post-row.ts';
import {
  isCustomAudience,
  restrictedAudiences,
  type CustomAudience,
  type RestrictedAudience,
} from '../../../src/network/model/values/audience.ts';
import type { PostId } from '../../../src/network/model/values/post-id.ts';

// What a new audience relies on. cases.ts covers who can read each one.

const userId = '5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10' as UserId;
const channelId = '3c1d5e7f-2a4b-8c6d-9e0f-1a2b3c4d5e6f' as UserId;
const postId = '019a8c5e-7b1a-7c3d-8e4f-0123456789ab' as PostId;
/** Stands for an audience that does not exist yet. */
const future = 'future' as RestrictedAudience;

function eventsWith(visibility: RestrictedAudience): DomainEvent[] {
  const details: PostDetails = visibility === 'channel' ? inChannel({ id: channelId }) : { visibility };
  return [
    { type: 'PostCreated', postId, text: 'a', details },
    { type: 'PostEdited', postId, number: 1, text: 'b', details },
    { type: 'PostScheduled', scheduleId: postId as string as ScheduleId, revision: 0, scheduledAt: 1, text: 'c', details },
  ];
}

test.each(restrictedAudiences)('the events of a post for %s are read back as they were written', (audience) => {
  for (const event of eventsWith(audience)) {
    const commit = { commit: 1, stream: userStreamOf(userId), firstVersion: 0, predecessor: null, time: 1, events: [event] } as const;
    expect(decodeCommit(encodeCommit(commit, eventTypes), 1, eventTypes).events).toEqual([event]);
  }
});

test('no custom audience is written while a node could mistake it for followers', () => {
  const introducedIn: Record<CustomAudience, number> = { channel: 6 };
  for (const audience of restrictedAudiences.filter(isCustomAudience))
    for (const event of eventsWith(audience))
      expect(generationOf(event, eventTypes), `${event.type} for ${audience}`).toBeGreaterThanOrEqual(introducedIn[audience]);
});

test('a reply gets a custom audience from its parent, unless its author chooses another than the one that clients show', () => {
  const replies = ([null, 'FOLLOWERS', 'PUBLIC'] as const).map((stated) => inheritAudience({ restrictedTo: future }, stated));
  expect(replies).toEqual([{ visibility: future }, { visibility: future }, {}]);
  expect(inheritAudience({ restrictedTo: 'followers' }, null)).toEqual({});
});

test('an edit keeps a custom audience', () => {
  expect(audienceDetailsOf({ restrictedTo: future, unlisted: true } as PostRow)).toEqual({ visibility: future });
});

test('the removal of a post that some followers could not read is a reset, which has no id', () => {
  const position = { logId: userId.replaceAll('-', '') as LogId, commit: 1, index: 0 };
  const removal = new Removal({ postId, ownerId: userId, position, endedAt: position, isSecret: true }, position);
  expect(removal.homeTimelineChanges).toEqual({ __typename: 'TimelineReset', position });
});
