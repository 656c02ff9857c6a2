import { LogUnavailable, WrongExpectedVersion, type EventLog, type ExpectedVersion, type NonEmpty } from '../../events/event-log.ts';
import type { DomainEvent, EventType } from '../../events/event-types.ts';
import type { StreamName } from '../../events/ids.ts';
import type { Clock } from '../../platform/clock.ts';
import type { Queryable } from '../../projections/postgres/database.ts';
import type { Projection } from '../../projections/projection.ts';
import { detectLostCommits } from '../../projections/runner/checkpoints.ts';
import type { Position } from '../../events/position.ts';

// A site-wide setting is the last event of its own stream. It needs no actor or read model, so it is also correct during a rebuild.

export interface SystemStreamPorts {
  readonly log: EventLog;
  readonly database: Queryable;
  readonly clock: Clock;
  readonly projections: readonly Projection[];
}

export interface LastEvent<Type extends EventType> {
  readonly head: ExpectedVersion;
  /** The event, with the number and time of its commit. It is absent if the stream is empty. */
  readonly event?: Extract<DomainEvent, { type: Type }> & { readonly commit: number; readonly time: number };
}

/** @throws {LogUnavailable} */
export async function readLastEvent<Type extends EventType>(log: EventLog, stream: StreamName, ...types: Type[]): Promise<LastEvent<Type>> {
  const head = await log.head(stream);
  if (head === 'no-stream') return { head };
  const last = await log.commitAt(head.position);
  if (last === undefined || !types.includes(last.events[0].type as Type))
    throw new LogUnavailable(`the last event of the "${stream}" stream cannot be read from the event log`);
  return { head, event: { ...(last.events[0] as Extract<DomainEvent, { type: Type }>), commit: last.commit, time: last.time } };
}

/**
 * Returns the position of the commit, or undefined if another node appended first.
 * If the event is newer than `oldestSupported`, the caller must check that every node supports its generation.
 * @throws the other errors of `EventLog.append`.
 */
export async function appendSystemEvent(
  { log, database, clock, projections }: SystemStreamPorts,
  stream: StreamName,
  head: ExpectedVersion,
  ...events: NonEmpty<DomainEvent>
): Promise<Position | undefined> {
  // Appending to a truncated log would hide the data loss.
  const lostEnd = await detectLostCommits(database, log, projections);
  if (lostEnd) throw new LogUnavailable(lostEnd.message);
  try {
    return (await log.append(stream, head, { time: clock.now(), events })).position;
  } catch (error) {
    if (error instanceof WrongExpectedVersion) return undefined;
    throw error;
  }
}
