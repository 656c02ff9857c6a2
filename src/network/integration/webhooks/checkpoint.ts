import type { EventLog } from '../../../events/event-log.ts';
import type { GatewayServices } from '../../../gateway/context.ts';
import { Cursors } from '../event-feed/cursor.ts';
import { webhookStream } from './events.ts';
import { insertCheckpoint, markRecorded, readWebhookRow, replaceCheckpoint } from './queries.ts';
import type { SystemStreamPorts } from '../../model/settings/system-stream.ts';
import { SiteSetting } from '../../model/settings/site-setting.ts';

// The checkpoint is a row, because it moves with every request. But an empty database looks like a new webhook, which starts at the end of
// the log. The cursor is therefore also recorded in the log: at the first start, after a seek, and occasionally during delivery. Losing the
// database then repeats a few events instead of skipping some.

export interface CheckpointPorts extends Pick<GatewayServices, 'database' | 'clock' | 'logger'> {
  readonly log: EventLog;
  readonly systemStreams: SystemStreamPorts;
}

export const recordedCursor = new SiteSetting({
  stream: webhookStream,
  events: ['WebhookCheckpointed'],
  initial: undefined as string | undefined,
  fromLast: ({ cursor }) => cursor,
});

/** Creates the row if it is missing, and returns its cursor. `fallback` is a cursor or `now`, and applies if the log has no checkpoint. */
export async function ensureCheckpoint(ports: CheckpointPorts, fallback: string): Promise<string> {
  const { database, log } = ports;
  const row = await readWebhookRow(database);
  if (row) return row.cursor;
  const cursor = (await recordedCursor.read(log)).value ?? (await resolveCursor(log, fallback));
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

/** Copies the row's cursor to the log. */
export async function recordCheckpoint({ systemStreams, database }: CheckpointPorts): Promise<void> {
  let row: Awaited<ReturnType<typeof readWebhookRow>>;
  await recordedCursor.change(systemStreams, async (cursor) => {
    // Reading the row after the stream ensures that a stale cursor is never appended after that of a concurrent seek.
    row = await readWebhookRow(database);
    return row === undefined || row.cursor === cursor ? [] : [{ type: 'WebhookCheckpointed', cursor: row.cursor }];
  });
  if (row) await markRecorded(database, row);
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
