import { settlesWithin } from '../../../platform/clock.ts';
import { NatsRequestFailed } from '../../../platform/nats/pending-requests.ts';
import { hasErrorCode, type StreamInfo } from '../api.ts';
import { descriptorSequence, descriptorSubject, formatVersion, natsStreamOf } from '../message.ts';
import { withRetries } from '../retry.ts';
import type { SpacePorts } from '../write-messages.ts';

// Sealing a stream does not tell where it ends. Settings travel through the cluster's Raft group and messages through the stream's own, and
// the leader checks the settings only before it proposes a message. Appends can therefore be acknowledged after the seal, and a new leader
// may not have heard of it. The fence has three steps instead:
//
// 1. Change the settings. `max_msg_size: 1` rejects appends and head lookups, and `allow_direct: false` rejects reads. That is also how
//    other processes learn of the switch, without polling.
// 2. Wait until no replica serves direct reads. Whichever of them leads next then has the new settings.
// 3. Publish an empty message, which still fits. This end marker is ordered after every append that was accepted.

const successorKey = 'starling_successor';
const messageTooLarge = 10_054;

/** Room for end markers in a stream that has reached `max_bytes`. Each process that completes the switch may add one. */
const markerBytes = 16 * 1024;

/** Each read goes to a random replica, so several are needed to get past one that is unreachable. */
const probes = 16;
const probeTimeoutMs = 1_000;

/** Returns the edition in whose favor this one was fenced, if it was. */
export function fencedFor({ config }: StreamInfo): number | undefined {
  const successor = config.metadata?.[successorKey];
  return successor === undefined ? undefined : Number(successor);
}

export function isFenceError(error: unknown): boolean {
  return hasErrorCode(error, messageTooLarge);
}

/** Permanently closes an edition to appends, and returns the sequence of its last commit. Repeated and concurrent calls are safe. */
export async function fenceEdition(ports: SpacePorts, edition: number, successor: number): Promise<number> {
  const { api, space } = ports;
  const stream = natsStreamOf(space, edition);
  for (;;) {
    const end = await findEnd(ports, edition);
    if (end !== undefined) return end;
    const { config, state } = await api.streamInfo(stream);
    await api.updateStream(stream, {
      ...config,
      max_msg_size: 1,
      allow_direct: false,
      max_bytes: config.max_bytes > 0 ? Math.max(config.max_bytes, state.bytes + markerBytes) : config.max_bytes,
      // The format makes releases that know no editions ask for a newer version.
      metadata: { ...config.metadata, starling_format: String(formatVersion + 1), [successorKey]: String(successor) },
    });
    await withRetries(ports, () => assertReplicasFenced(ports, stream));
    await api.publish(descriptorSubject(space, edition), new Uint8Array());
  }
}

/** Returns the sequence before the first end marker, if there is one. */
export async function findEnd({ api, space }: SpacePorts, edition: number): Promise<number | undefined> {
  const marker = await api.nextMessage(natsStreamOf(space, edition), descriptorSubject(space, edition), descriptorSequence + 1);
  return marker && marker.sequence - 1;
}

/** Does not wait for an unreachable replica, which cannot win an election until it has caught up with the end marker. */
async function assertReplicasFenced({ api, clock }: SpacePorts, stream: string): Promise<void> {
  const reads = Promise.all(
    Array.from({ length: probes }, async () => {
      try {
        await api.messageFromReplica(stream, descriptorSequence);
      } catch (error) {
        if (error instanceof NatsRequestFailed && error.why === 'no-responders') return;
        throw error;
      }
      throw new NatsRequestFailed('no-answer', `a replica or mirror of ${stream} has not applied the stream's new settings`);
    }),
  );
  if (await settlesWithin(probeTimeoutMs, reads, clock)) await reads;
}
