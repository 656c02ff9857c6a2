import { StorageType } from 'nats';
import type { Clock } from '../../platform/clock.ts';
import { createJetStreamApi } from '../../events/jetstream/api.ts';
import { limits } from '../../config/limits.ts';
import { openNatsConnection } from '../../platform/nats/nats-connection.ts';
import type { NatsOptions } from '../../platform/nats/nats-connection.ts';
import { createNatsRequests } from '../../platform/nats/nats-requests.ts';
import { untilElected } from '../../platform/nats/until-elected.ts';
import type { SnapshotStore } from './snapshots.ts';

/** How long a snapshot on a server may take to come or to be taken: reading a thousand events is quicker than waiting longer. */
const snapshotTimeoutMs = 1_500;

export interface KvSnapshotsOptions extends NatsOptions {
  /** Keeps systems apart on one NATS: 1 to 64 of A-Z a-z 0-9 _ -. */
  readonly space: string;
  readonly replicas: number;
  readonly clock: Clock;
}

/**
 * Snapshots in a key-value bucket of JetStream, where every node reaches them: the last one of each stream. Two nodes may write one at the same time,
 * and the older may stay: that costs a longer recovery, and nothing else.
 * @throws {NatsUnreachable} @throws {NatsError} when there is no JetStream.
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
      // Not by the client: it would wait for a server that is silent.
      async load(stream) {
        const entry = await api.lastMessageOn(`KV_${name}`, `$KV.${name}.${stream}`);
        // A key that somebody deleted has an entry without content.
        return entry === undefined || entry.data.length === 0 ? undefined : entry.data;
      },
      async save(stream, _version, bytes) {
        const max = (connection.info?.max_payload ?? Infinity) - limits.jetStreamHeaderBytes;
        if (bytes.length > max)
          throw new Error(`a snapshot of ${bytes.length} bytes does not fit into a message of this NATS (max_payload)`);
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
