import { DiscardPolicy, NatsError, StorageType, type JetStreamManager, type StreamInfo } from 'nats';
import { notFoundCodes } from '../../events/jetstream/api.ts';
import type { Clock } from '../../platform/clock.ts';
import { untilElected } from '../../platform/nats/until-elected.ts';
import type { Random } from '../../platform/random.ts';

// Snapshots are erased by deleting their whole key-value bucket, because purged keys stay on disk. Each new bucket accepts only keys with
// its own random prefix, so the server drops a save that was meant for an earlier one. Earlier versions used no prefix.

export interface BucketOptions {
  /** Separates sites that share a NATS cluster. 1 to 64 characters from A-Z, a-z, 0-9, _ and -. */
  readonly space: string;
  readonly replicas: number;
  readonly clock: Clock;
  readonly random: Random;
}

export interface Bucket {
  /** The JetStream stream that stores the bucket. */
  readonly stream: string;
  /** Creates the bucket if it is missing, and returns the prefix of its subjects. */
  open(): Promise<string>;
  exists(): Promise<boolean>;
  delete(): Promise<void>;
}

/** From errors.json in nats-server. */
const nameInUse = 10_058;

export function snapshotBucket({ streams }: JetStreamManager, { space, replicas, clock, random }: BucketOptions): Bucket {
  const name = `starling_snapshots_${space}`;
  const stream = `KV_${name}`;

  /** Returns undefined if the request fails with this error code. */
  const unless = <T>(code: number, request: () => Promise<T>): Promise<T | undefined> =>
    untilElected(request, clock).catch((error: unknown) => {
      if (error instanceof NatsError && error.api_error?.err_code === code) return undefined;
      throw error;
    });
  const find = () => unless(notFoundCodes.stream, () => streams.info(stream));

  const create = (): Promise<StreamInfo> =>
    streams.add({
      name: stream,
      description: 'snapshots of actors: can be deleted at any time',
      subjects: [`$KV.${name}.${Buffer.from(random.bytes(8)).toString('hex')}.>`],
      num_replicas: replicas,
      storage: StorageType.File,
      max_msgs_per_subject: 1,
      discard: DiscardPolicy.New,
      allow_direct: true,
    });

  return {
    stream,
    async open() {
      let info = (await find()) ?? (await unless(nameInUse, create));
      // Another node is creating the bucket, which becomes visible a moment later.
      for (let attempt = 0; info === undefined && attempt < 20; attempt += 1) info = await clock.sleep(100).then(find);
      if (info === undefined) throw new Error(`the stream ${stream} can be neither found nor created`);
      return info.config.subjects[0]!.slice(0, -'>'.length);
    },
    exists: async () => (await find()) !== undefined,
    async delete() {
      await unless(notFoundCodes.stream, () => streams.delete(stream));
    },
  };
}
