import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { addedRows } from '../../model/declarations/loss-rule.ts';
import { parseChannelId } from '../../model/values/channel.ts';
import { parsePostId } from '../../model/values/post-id.ts';
import { removalAuthorities } from '../removals/authority.ts';
import { repeatForPost } from '../../model/declarations/withdrawal.ts';

// A lock outlives the thread's first post and its author, so no actor owns it. These events are in the stream of the thread's channel, or
// of the author of any of its posts. Each authority has a lock of its own, so that no race lets one of them lift the lock of a higher one.

export const lockAuthorities = removalAuthorities;
export type LockAuthority = (typeof lockAuthorities)[number];

export const lockFields = {
  threadId: field.id(parsePostId),
  authority: field.oneOf(lockAuthorities),
  /** Absent for a server key. */
  by: field.userId.optional(),
  channelId: field.id(parseChannelId).optional(),
  migrated: field.flag,
};

const change = { generation: 8, fields: lockFields, affects: ['subscriptions'] } as const;

export const threadLockEvents = {
  ThreadLocked: defineEvent('ThreadLocked', {
    ...change,
    ifUndone: repeatForPost('thread lock', 'threadId'),
    ifLost: {
      recreate: [
        addedRows(
          'thread_locks join rebuilt.entries on post_id = thread_id and not reposted',
          'coalesce(channel_id, owner_id) as owner, thread_id as "threadId", authority, channel_id as "channelId"',
          'locked',
        ),
      ],
    },
  }),
  /** Also lifts the locks of lower authorities. */
  ThreadUnlocked: defineEvent('ThreadUnlocked', {
    ...change,
    ifUndone: repeatForPost('lifted thread lock', 'threadId'),
    ifLost: 'harmless',
  }),
};
