import { StorageType } from 'nats';
import type { Clock } from '../../platform/clock.ts';
import { createJetStreamApi } from '../../events/jetstream/api.ts';
import { limits } from '../../config/limits.ts';
import { openNatsConnection } from '../../platform/nats/nats-connection.ts';
import type { NatsOptions } from '../../platform/nats/nats-connection.ts';
import { createNatsRequests } from '../../platform/nats/nats-requests.ts';
import { untilElected } from '../../platform/nats/until-elected.ts';
import type { SnapshotStore } from './snapshots.ts';

/** The timeout for loading or saving a snapshot. Replaying a thousand events is faster than waiting any longer. */
const snapshotTimeoutMs = 1_500;

export interface KvSnapshotsOptions extends NatsOptions {
  /** Separates sites that share a NATS cluster. 1 to 64 characters from A-Z, a-z, 0-9, _ and -. */
  readonly space: string;
  readonly replicas: number;
  readonly clock: Clock;
}

/**
 * Stores the latest snapshot of each stream in a JetStream key-value bucket that all nodes share. If two nodes save concurrently, the older
 * snapshot may win, which only makes recovery slower.
 * @throws {NatsUnreachable}
 * @throws {NatsError} if JetStream is not enabled.
 */
export async function openKvSnapshots(options: KvSnapshotsOptions): Promise<SnapshotStore & { close(): Promise<void> }> {
  const { space, replicas, clock } = options;
  const connection = await openNatsConnection(options);
  try {
    const jetStream = connection.jetstream({ timeout: snapshotTimeoutMs });
    const name = `starling_snapshots_${space}`;
    const config = { history: 1, replicas, storage: StorageType.File, description: 'snapshots of actors: can be deleted at any time' };
    const bucket = await untilElected(() => jetStream.views.kv(name, config), clock);
    const requests = createNatsRequests(connection, { clock, timeoutMs: snapshotTimeoutMs });
    const api = createJetStreamApi(requests, clock);
    return {
      // Use a hedged read, because the client's own `get` would wait for an unresponsive server.
      async load(stream) {
        const entry = await api.lastMessageOn(`KV_${name}`, `$KV.${name}.${stream}`);
        // A deleted key leaves an empty tombstone.
        return entry === undefined || entry.data.length === 0 ? undefined : entry.data;
      },
      async save(stream, _version, bytes) {
        const max = (connection.info?.max_payload ?? Infinity) - limits.jetStreamHeaderBytes;
        if (bytes.length > max)
          throw new Error(`a snapshot of ${bytes.length} bytes exceeds the message size limit of this NATS server (max_payload)`);
        await bucket.put(stream, bytes);
      },
      async close() {
        requests.close();
        await connection.close();
      },
    };
  } catch (error) {
    await connection.close();
    throw error;
  }
}
