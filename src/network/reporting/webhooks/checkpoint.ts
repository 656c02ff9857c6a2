import { LogUnavailable, WrongExpectedVersion } from '../../../events/event-log.ts';
import type { EventLog, ExpectedVersion } from '../../../events/event-log.ts';
import type { ClusterView, GatewayServices } from '../../../gateway/context.ts';
import type { Projection } from '../../../projections/projection.ts';
import { detectLostCommits } from '../../../projections/runner/checkpoints.ts';
import { Cursors } from '../event-feed/cursor.ts';
import { webhookEvents, webhookStream } from './events.ts';
import { insertCheckpoint, markRecorded, readWebhookRow, replaceCheckpoint } from './queries.ts';

// The checkpoint is a row, because it moves with every request. But an empty database looks like a new webhook, which starts at the end of
// the log. The cursor is therefore also recorded in the log: at the first start, after a seek, and occasionally during delivery. Losing the
// database then repeats a few events instead of skipping some.

export interface CheckpointPorts extends Pick<GatewayServices, 'database' | 'clock' | 'logger'> {
  readonly log: EventLog;
  readonly projections: readonly Projection[];
  readonly cluster: Pick<ClusterView, 'understands'>;
}

/** Creates the row if it is missing, and returns its cursor. `fallback` is a cursor or `now`, and applies if the log has no checkpoint. */
export async function ensureCheckpoint(ports: CheckpointPorts, fallback: string): Promise<string> {
  const { database, log } = ports;
  const row = await readWebhookRow(database);
  if (row) return row.cursor;
  const cursor = (await readRecorded(log)).cursor ?? (await resolveCursor(log, fallback));
  await insertCheckpoint(database, cursor);
  await tryToRecord(ports);
  return cursor;
}

/**
 * `to` is a cursor, `now`, or undefined for the beginning of the log.
 * @throws {FeedError}
 */
export async function seekCheckpoint(
  ports: CheckpointPorts,
  to: string | undefined,
): Promise<{ readonly cursor: string; readonly previous: string | null }> {
  const cursor = await resolveCursor(ports.log, to);
  const previous = (await readWebhookRow(ports.database))?.cursor ?? null;
  await replaceCheckpoint(ports.database, cursor);
  await tryToRecord(ports);
  return { cursor, previous };
}

/** Copies the row's cursor to the log, unless the cluster still has a node that could not read the event. */
export async function recordCheckpoint({ log, database, clock, cluster, projections }: CheckpointPorts): Promise<void> {
  for (;;) {
    // Reading the head before the row ensures that a stale cursor is never appended after that of a concurrent seek.
    const { head, cursor } = await readRecorded(log);
    if (head === 'no-stream' && !cluster.understands?.(webhookEvents.WebhookCheckpointed.generation)) return;
    const row = await readWebhookRow(database);
    if (row === undefined) return;
    if (row.cursor === cursor) return markRecorded(database, row);
    // Appending to a truncated log would hide the data loss.
    const lostEnd = await detectLostCommits(database, log, projections);
    if (lostEnd) throw new LogUnavailable(lostEnd.message);
    try {
      await log.append(webhookStream, head, { time: clock.now(), events: [{ type: 'WebhookCheckpointed', cursor: row.cursor }] });
      return await markRecorded(database, row);
    } catch (error) {
      if (!(error instanceof WrongExpectedVersion)) throw error;
    }
  }
}

export async function readRecorded(log: EventLog): Promise<{ readonly head: ExpectedVersion; readonly cursor?: string }> {
  const head = await log.head(webhookStream);
  if (head === 'no-stream') return { head };
  const event = (await log.commitAt(head.position))?.events[0];
  if (event?.type !== 'WebhookCheckpointed') throw new LogUnavailable("the webhook's checkpoint cannot be read from the event log");
  return { head, cursor: event.cursor };
}

/** After a failure, the copy remains due, and the holder of the lease retries it. */
function tryToRecord(ports: CheckpointPorts): Promise<void> {
  return recordCheckpoint(ports).catch((error: unknown) =>
    ports.logger.warn({ error: String(error) }, "could not record the webhook's checkpoint in the event log; this will be retried"),
  );
}

async function resolveCursor(log: EventLog, after: string | undefined): Promise<string> {
  const cursors = new Cursors(log);
  return cursors.format(await cursors.resolve(after));
}
