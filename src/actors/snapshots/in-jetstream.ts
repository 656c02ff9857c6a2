import { createJetStreamApi, replyTimeoutMs } from '../../events/jetstream/api.ts';
import { findAbsentReplicas } from '../../events/jetstream/editions/obstacles.ts';
import { limits } from '../../config/limits.ts';
import { settlesWithin } from '../../platform/clock.ts';
import { openNatsConnection, type NatsOptions } from '../../platform/nats/nats-connection.ts';
import { createNatsRequests } from '../../platform/nats/nats-requests.ts';
import { snapshotBucket, type BucketOptions } from './bucket.ts';
import type { SnapshotStore } from './snapshots.ts';

/** The timeout for loading or saving a snapshot. Replaying a thousand events is faster than waiting any longer. */
const snapshotTimeoutMs = 1_500;

/** The epoch until the bucket has been opened. After that, the epoch is the prefix of the bucket's subjects. */
const unknownEpoch = '';

export interface KvSnapshots extends SnapshotStore {
  /**
   * Finds or creates the bucket. Every failed save does this too.
   * @throws {NatsError} if JetStream is not enabled.
   */
  openBucket(): Promise<void>;
  close(): Promise<void>;
}

/**
 * Stores the latest snapshot of each stream in a JetStream key-value bucket that all nodes share. If two nodes save concurrently, the older
 * snapshot may win, which only makes recovery slower.
 * @throws {NatsUnreachable}
 */
export async function openKvSnapshots(options: NatsOptions & BucketOptions): Promise<KvSnapshots> {
  const { clock } = options;
  const connection = await openNatsConnection(options);
  const jetStream = connection.jetstream({ timeout: snapshotTimeoutMs });
  const bucket = snapshotBucket(await connection.jetstreamManager({ checkAPI: false, timeout: replyTimeoutMs }), options);
  const requests = createNatsRequests(connection, { clock, timeoutMs: snapshotTimeoutMs });
  const api = createJetStreamApi(requests, clock);
  let current = unknownEpoch;
  let opening: Promise<void> | undefined;

  const openBucket = () =>
    (opening ??= bucket
      .open()
      .then((prefix) => void (current = prefix))
      .finally(() => (opening = undefined)));

  async function assertReplicasPresent(): Promise<void> {
    const problem = await findAbsentReplicas({ ...options, api }, bucket.stream);
    if (problem !== undefined) throw new Error(problem);
  }

  return {
    get epoch() {
      return current;
    },
    openBucket,
    // Use a hedged read, because the client's own `get` would wait for an unresponsive server.
    async load(stream, epoch) {
      const entry = epoch === unknownEpoch ? undefined : await api.lastMessageOn(bucket.stream, epoch + stream);
      // A deleted key leaves an empty tombstone.
      return entry === undefined || entry.data.length === 0 ? undefined : entry.data;
    },
    async save(stream, _version, bytes, epoch) {
      const max = (connection.info?.max_payload ?? Infinity) - limits.jetStreamHeaderBytes;
      if (bytes.length > max)
        throw new Error(`a snapshot of ${bytes.length} bytes exceeds the message size limit of this NATS server (max_payload)`);
      try {
        if (epoch === unknownEpoch) throw new Error(`the stream ${bucket.stream} cannot be opened`);
        await jetStream.publish(epoch + stream, bytes);
      } catch (error) {
        // Another node may have erased the bucket. The wait is limited, because a stopping node waits for its saves.
        await settlesWithin(snapshotTimeoutMs, openBucket(), clock);
        if (epoch === current) throw error;
      }
    },
    async erase() {
      if (!(await bucket.exists())) return;
      // A server that is absent would keep its files.
      await assertReplicasPresent();
      await bucket.delete();
      // Servers apply changes to streams in order, so one that has joined the new bucket has deleted the old one.
      current = await bucket.open();
      await assertReplicasPresent();
    },
    async close() {
      requests.close();
      await connection.close();
    },
  };
}
