import { LogUnavailable, WrongExpectedVersion, type EventLog, type ExpectedVersion, type NonEmpty } from '../../../events/event-log.ts';
import type { DomainEvent } from '../../../events/event-types.ts';
import type { StreamName } from '../../../events/ids.ts';
import type { Position } from '../../../events/position.ts';
import type { Clock } from '../../../platform/clock.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { Projection } from '../../../projections/projection.ts';
import { detectLostCommits } from '../../../projections/runner/checkpoints.ts';

// A system stream belongs to no user and has no actor, so its writers make the checks that an actor would. See also `site-setting.ts`.

export interface SystemCommit {
  readonly stream: StreamName;
  readonly commit: number;
  readonly firstVersion: number;
  readonly time: number;
  readonly events: NonEmpty<DomainEvent>;
}

export interface SystemStreamPorts {
  readonly log: EventLog;
  readonly database: Queryable;
  readonly clock: Pick<Clock, 'now'>;
  readonly projections: readonly Projection[];
  /** Throws unless the event belongs in the stream, and every node of the cluster can read it. */
  assertAppendable(stream: StreamName, event: DomainEvent): void;
  /** Lets a gateway apply its own change before it responds. */
  onAppended?(commit: SystemCommit): Promise<void>;
}

/** The number of events in a stream. */
export const lengthOf = (head: ExpectedVersion): number => (head === 'no-stream' ? 0 : head.version + 1);

/**
 * Returns the position of the commit, or undefined if another writer appended first.
 * @throws {LogUnavailable} also if the log has lost commits, or a node is too old for the events.
 * @throws the other errors of `EventLog.append`.
 */
export async function appendSystemEvent(
  { log, database, clock, projections, assertAppendable, onAppended }: SystemStreamPorts,
  stream: StreamName,
  head: ExpectedVersion,
  ...events: NonEmpty<DomainEvent>
): Promise<Position | undefined> {
  for (const event of events) assertAppendable(stream, event);
  // Appending to a truncated log would hide the data loss.
  const lostEnd = await detectLostCommits(database, log, projections);
  if (lostEnd) throw new LogUnavailable(lostEnd.message);
  const time = clock.now();
  try {
    const { position } = await log.append(stream, head, { time, events });
    await onAppended?.({ stream, commit: position.commit, firstVersion: lengthOf(head), time, events });
    return position;
  } catch (error) {
    if (error instanceof WrongExpectedVersion) return undefined;
    throw error;
  }
}
