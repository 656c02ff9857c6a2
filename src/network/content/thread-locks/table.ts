import type { EventOf } from '../../../events/event-types.ts';
import type { EventContext } from '../../../projections/tables/table.ts';
import { readModelTable } from '../../model/declarations/table.ts';
import { lockAuthorities, type threadLockEvents } from './events.ts';
import { rankOf } from '../removals/authority.ts';

type Change = EventOf<typeof threadLockEvents, 'ThreadLocked' | 'ThreadUnlocked'>;

/** The latest change to each authority's lock on a thread. Like `thread_links`, it outlives the thread's first post. */
export const threadLocks = readModelTable({
  name: 'thread_locks',
  columns: {
    thread_id: 'uuid not null',
    authority: 'text not null',
    place: 'bigint not null',
    locked: 'boolean not null',
    // Milliseconds since the epoch. Null if a migration made the change.
    changed_at: 'bigint',
  },
  key: ['thread_id', 'authority'],
  addedBy: { ThreadLocked: rowsOf, ThreadUnlocked: rowsOf },
  removedBy: { ThreadLocked: keysOf, ThreadUnlocked: keysOf },
  onAccountDeletion: { keepBecause: 'it does not identify any user' },
});

function keysOf({ type, threadId, authority }: Change) {
  const affected = type === 'ThreadLocked' ? [authority] : lockAuthorities.slice(0, rankOf(authority) + 1);
  return affected.map((each) => ({ thread_id: threadId, authority: each }));
}

function rowsOf(event: Change, { time }: EventContext) {
  return keysOf(event).map((key) => ({ ...key, locked: event.type === 'ThreadLocked', changed_at: event.migrated ? null : time }));
}
