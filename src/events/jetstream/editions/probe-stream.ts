import type { StreamInfo } from '../api.ts';
import type { LogPorts } from '../edition-log.ts';

/** A probe of this age was left behind by a process that died. */
const probeAgeMsMax = 60_000;

/**
 * Creates an empty stream that is placed like the log and reserves `bytes`, and deletes it after `inspect`. Without access to the system
 * account, this is the only way to learn about the servers' free space and progress.
 */
export async function withProbeStream<T>(
  { api, space, clock, random }: LogPorts,
  { num_replicas, placement }: StreamInfo['config'],
  bytes: number,
  inspect: (stream: string) => Promise<T>,
): Promise<T> {
  for (const other of await api.streamNames(`starling.${space}.probe.*`)) {
    const createdAt = Number(/^STARLING-PROBE-(\d+)-/.exec(other)?.[1]);
    if (clock.now() - createdAt > probeAgeMsMax) await api.deleteStream(other);
  }
  const id = `${clock.now()}-${Buffer.from(random.bytes(4)).toString('hex')}`;
  const stream = `STARLING-PROBE-${id}_${space}`;
  try {
    await api.createStream(stream, {
      subjects: [`starling.${space}.probe.${id}`],
      storage: 'file',
      num_replicas,
      placement,
      max_bytes: bytes,
    });
    return await inspect(stream);
  } finally {
    await api.deleteStream(stream);
  }
}
