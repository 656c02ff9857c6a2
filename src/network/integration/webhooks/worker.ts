import type { WebhookSettings } from '../../../config/addresses/webhook.ts';
import { limits } from '../../../config/limits.ts';
import { settlesWithin } from '../../../platform/clock.ts';
import type { Random } from '../../../platform/random.ts';
import { repeat } from '../../../platform/repeat.ts';
import { ensureCheckpoint, recordCheckpoint } from './checkpoint.ts';
import { readWebhookRow, releaseLease, standaloneLeaseMs, takeLease, type WebhookRow } from './queries.ts';
import { startSender, type Sender, type SenderPorts } from './sender.ts';
import type { ClusterView } from '../../../gateway/context.ts';
import { isStandalone } from '../../../projections/runner/lease.ts';

// Gateways compete for a lease, and its holder runs the sender. This is not a projection, because a replay would resend everything. Nor does
// it use the delivery queue, whose jobs are unordered: the event log already is the queue.

export interface WebhookPorts extends SenderPorts {
  readonly random: Random;
  readonly nodeId: string;
  readonly cluster: Pick<ClusterView, 'transport' | 'eventLog'>;
}

const renewMs = 1_000;
/** An interrupted request would be sent again, so a gateway that is stopping waits briefly. */
const stopGraceMs = 2_000;

/** Returns a function that stops it. `knownCursor` is where delivery resumes if the database is emptied. */
export function startWebhook(ports: WebhookPorts, settings: WebhookSettings, knownCursor: string): () => Promise<void> {
  const { database, log, clock, random } = ports;
  const holder = `${ports.nodeId}/${Buffer.from(random.bytes(8)).toString('hex')}`;
  const leaseMs = isStandalone(ports.cluster) ? standaloneLeaseMs : limits.webhookLeaseMs;
  const { origin } = new URL(settings.url);
  let sender: Sender | undefined;
  let cancelExpiry: (() => void) | undefined;
  let expiresAt = -Infinity;

  async function holdLease(): Promise<WebhookRow | undefined> {
    const now = clock.monotonicMs();
    const current = isStandalone(ports.cluster) && expiresAt - now > leaseMs / 2 ? await readWebhookRow(database) : undefined;
    if (current?.origin) return current;
    const row = await takeLease(database, holder, origin, leaseMs);
    expiresAt = row === undefined ? -Infinity : now + leaseMs;
    return row;
  }

  async function renew(): Promise<void> {
    // A gateway that is cut off from the log must leave the lease to one that can read it.
    await log.tail();
    const row = await holdLease();
    cancelExpiry?.();
    if (row === undefined) {
      await sender?.stop(0);
      // The database may have been emptied while this gateway was running.
      knownCursor = await ensureCheckpoint(ports, knownCursor);
      return;
    }
    knownCursor = row.cursor;
    cancelExpiry = clock.after(Math.max(0, expiresAt - clock.monotonicMs()), () => void sender?.stop(0));
    if (!sender?.isRunning() || sender.epoch !== row.epoch) {
      await sender?.stop(0);
      sender = startSender(ports, settings, holder, row);
    }
    if (row.isRecordDue) await recordCheckpoint(ports);
  }

  const failure = "could not update the webhook's lease or checkpoint; retrying every second";
  const stopRenewing = repeat(ports, { firstMs: 0, intervalMs: renewMs, failure }, renew);
  return async () => {
    await stopRenewing();
    await sender?.stop(stopGraceMs);
    cancelExpiry?.();
    // If this fails, the lease expires instead.
    await settlesWithin(renewMs, releaseLease(database, holder), clock);
  };
}
