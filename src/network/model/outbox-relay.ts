import type { Command } from '../../actors/decider.ts';
import { limits } from '../../config/limits.ts';
import { LogUnavailable, type ExpectedVersion, type NonEmpty } from '../../events/event-log.ts';
import type { DomainEvent } from '../../events/event-types.ts';
import type { StreamName, UserId } from '../../events/ids.ts';
import type { Position } from '../../events/position.ts';
import type { GatewayServices } from '../../gateway/context.ts';
import { appendSystemEvent, type SystemStreamPorts } from './settings/system-stream.ts';

// Email addresses, invitations and apps reach the log through a transactional outbox. A change is first a row of a state table, which the
// same request then records as an event. Its `UnrecordedRows` record the rows that were left by a crash, an outage or an earlier version.

/** Writes the rows of an outbox to the log. */
export interface OutboxRelay {
  head(stream: StreamName): Promise<ExpectedVersion>;
  /**
   * Appends to a stream that has no actor. Returns undefined if another writer appended first.
   * @throws {LogUnavailable}
   * @throws {AppendOutcomeUnknown}
   */
  append(stream: StreamName, expected: ExpectedVersion, events: NonEmpty<DomainEvent>): Promise<Position | undefined>;
  /**
   * Returns undefined if the actor rejects the command.
   * @throws {LogUnavailable} if the actor did not decide, or its reply was lost.
   */
  send(userId: UserId, command: Command): Promise<Position | undefined>;
  /** Waits for the read model, and returns false after a timeout. */
  waitFor(position: Position): Promise<boolean>;
}

export interface OutboxPorts extends Pick<GatewayServices, 'database' | 'clock' | 'logger'> {
  readonly outboxRelay: OutboxRelay;
}

interface Ports extends Pick<GatewayServices, 'commands' | 'caughtUp'> {
  readonly systemStreams: SystemStreamPorts;
}

export function createOutboxRelay({ systemStreams, commands, caughtUp }: Ports): OutboxRelay {
  return {
    head: (stream) => systemStreams.log.head(stream),
    waitFor: (position) => caughtUp.waitFor(['network'], position, limits.caughtUpTimeoutMs),
    append: (stream, expected, events) => appendSystemEvent(systemStreams, stream, expected, ...events),

    async send(userId, command) {
      const { reply } = await commands.send(userId, command);
      if (reply.outcome === 'accepted') return reply.position;
      if (reply.outcome === 'rejected') return undefined;
      throw new LogUnavailable(`the outcome of ${command.type} is "${reply.outcome}"`);
    },
  };
}

/** A change is in effect once its row is committed, so a failure to record it must not fail the request. */
export async function recordOrDefer({ logger }: OutboxPorts, record: () => Promise<unknown>): Promise<void> {
  await record().catch((error: unknown) =>
    logger.warn({ error: String(error) }, 'a change is saved in the database, but not yet in the event log; retrying every minute'),
  );
}
