import { createJetStreamApi, replyTimeoutMs } from '../../events/jetstream/api.ts';
import { findAbsentReplicas } from '../../events/jetstream/editions/obstacles.ts';
import { defaultReplicas } from '../../events/jetstream/servers.ts';
import { limits } from '../../config/limits.ts';
import { settlesWithin } from '../../platform/clock.ts';
import { openNatsConnection, type NatsOptions } from '../../platform/nats/nats-connection.ts';
import { createNatsRequests } from '../../platform/nats/nats-requests.ts';
import { snapshotBucket, type BucketOptions } from './bucket.ts';
import { readValue, writeValue, type MessageStore } from './parts.ts';
import type { SnapshotStore } from './snapshots.ts';
import type { StreamName } from '../../events/ids.ts';

/** The timeout for each request. Replaying a thousand events is faster than waiting any longer. */
const snapshotTimeoutMs = 1_500;

/** How often a missing snapshot may cause a check whether another node has erased the bucket. */
const bucketCheckMs = 1_000;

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
export async function openKvSnapshots(
  options: NatsOptions & Omit<BucketOptions, 'replicas'> & { readonly replicas: number | undefined },
): Promise<KvSnapshots> {
  const { clock } = options;
  const connection = await openNatsConnection(options);
  const replicas = options.replicas ?? defaultReplicas(connection);
  const jetStream = connection.jetstream({ timeout: snapshotTimeoutMs });
  const bucket = snapshotBucket(await connection.jetstreamManager({ checkAPI: false, timeout: replyTimeoutMs }), { ...options, replicas });
  const requests = createNatsRequests(connection, { clock, timeoutMs: snapshotTimeoutMs });
  const api = createJetStreamApi(requests, clock);
  let current = unknownEpoch;
  let opening: Promise<void> | undefined;
  let checkedAt = -Infinity;

  const messages: MessageStore = {
    publish: async (subject, bytes) => (await jetStream.publish(subject, bytes)).seq,
    // Use a hedged read, because the client's own `get` would wait for an unresponsive server.
    async lastOn(subject) {
      const entry = await api.lastMessageOn(bucket.stream, subject);
      // A deleted key leaves an empty tombstone.
      return entry?.data.length ? entry.data : undefined;
    },
    at: async (sequence) => (await api.messageAt(bucket.stream, sequence))?.data,
  };
  const read = async (stream: StreamName) => (current === unknownEpoch ? undefined : readValue(messages, current + stream));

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
    // A save costs about as much as reading twenty events, and a returning user reads half of those that are unsaved.
    eventsMin: 8,
    get epoch() {
      return current;
    },
    openBucket,
    async load(stream) {
      const epoch = current;
      const bytes = await read(stream);
      if (bytes !== undefined) return bytes;
      if (opening !== undefined || clock.monotonicMs() - checkedAt >= bucketCheckMs) {
        checkedAt = clock.monotonicMs();
        await settlesWithin(snapshotTimeoutMs, openBucket(), clock);
      }
      return epoch === current ? undefined : read(stream);
    },
    async save(stream, _version, bytes, epoch) {
      const partBytes = (connection.info?.max_payload ?? Infinity) - limits.jetStreamHeaderBytes;
      try {
        if (epoch === unknownEpoch) throw new Error(`the stream ${bucket.stream} cannot be opened`);
        await writeValue(messages, epoch + stream, bytes, partBytes);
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
