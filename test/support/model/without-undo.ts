import type { DomainEvent } from '../../../src/events/event-types.ts';
import type { RecordedCommit } from '../../../src/events/event-log.ts';

/**
 * Returns a function that rewrites these commits as readers should see them: a removal that was undone never happened, and any other removal
 * is a deletion.
 */
export function withoutUndo(commits: readonly RecordedCommit[]): (commit: RecordedCommit) => RecordedCommit {
  const restoredIn = new Map(
    commits.flatMap(({ commit, events }) =>
      events.flatMap((event) => (event.type === 'PostRestored' ? [[event.postId, commit] as const] : [])),
    ),
  );
  function rewrite(event: DomainEvent, commit: number): DomainEvent {
    if (event.type === 'PostPurged') return { type: 'CommandNoted' };
    if (event.type !== 'PostDeleted' || !event.restorable) return event;
    return commit < (restoredIn.get(event.postId) ?? 0)
      ? { type: 'CommandNoted' }
      : { type: 'PostDeleted', postId: event.postId, byOperator: true };
  }
  return (commit) => ({
    ...commit,
    events: commit.events.map((event) => rewrite(event, commit.commit)) as unknown as RecordedCommit['events'],
  });
}
