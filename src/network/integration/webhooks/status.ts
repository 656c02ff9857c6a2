import type { EventLog } from '../../../events/event-log.ts';
import { settlesWithin, type Clock } from '../../../platform/clock.ts';
import type { Metrics } from '../../../platform/metrics.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { readDependencyFailures } from '../../instance/health/table.ts';
import { parseCursor } from '../event-feed/cursor.ts';
import { readWebhookRow } from './queries.ts';
import type { Checkpoint } from './table.ts';

export interface WebhookStatus {
  /** The origin of the receiver's URL, or null if no gateway is sending. */
  readonly origin: string | null;
  readonly cursor: string;
  /** The age of the oldest event after the cursor, rounded up, or 0 if there is none. */
  readonly lagSeconds: number;
  /** Null unless the latest attempt failed. */
  readonly lastError: string | null;
}

interface Ports {
  readonly database: Queryable;
  readonly log: EventLog;
  readonly clock: Clock;
}

/** A scrape must not hang along with PostgreSQL. */
const lookupTimeoutMs = 500;

/** Works in any process, without the webhook's settings. Returns null if a webhook has never been configured. */
export async function readWebhookStatus(ports: Ports): Promise<WebhookStatus | null> {
  const row = await readWebhookRow(ports.database);
  if (row === undefined) return null;
  const [waitingSince, failures] = await Promise.all([findWaitingSince(ports.log, row), readDependencyFailures(ports.database)]);
  return {
    origin: row.origin,
    cursor: row.cursor,
    lagSeconds: waitingSince === undefined ? 0 : Math.max(1, Math.ceil((ports.clock.now() - waitingSince) / 1_000)),
    lastError: failures.find(({ dependency }) => dependency === 'webhook')?.reason ?? null,
  };
}

/** Standby gateways report the lag too, so it stays visible if the sender hangs. Returns a function that stops measuring. */
export function measureLag(ports: Ports & { readonly metrics: Metrics }): () => void {
  const { metrics, clock } = ports;
  const update = async (): Promise<void> => metrics.webhookLag.set((await readWebhookStatus(ports))?.lagSeconds ?? 0);
  return metrics.beforeScrape(async () => void (await settlesWithin(lookupTimeoutMs, update(), clock)));
}

async function findWaitingSince(log: EventLog, { cursor, pending }: Checkpoint): Promise<number | undefined> {
  if (pending) return Date.parse(pending.time);
  const { commit } = parseCursor(cursor);
  const tail = await log.tail();
  if (tail === undefined || tail.position.commit <= commit) return undefined;
  // If commit numbers have gaps, the next one is unknown, and the last delivered commit gives an upper bound.
  const nearest = log.dense ? commit + 1 : commit;
  const found = nearest === 0 ? undefined : await log.commitAt({ logId: log.id, commit: nearest, index: 0 });
  return (found ?? tail).time;
}
