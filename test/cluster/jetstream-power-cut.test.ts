import { cp, rm } from 'node:fs/promises';
import { expect, it, onTestFinished } from 'vitest';
import { systemClock } from '../../src/platform/clock.ts';
import type { NewCommit } from '../../src/events/event-log.ts';
import type { PostId } from '../../src/network/model/values/post-id.ts';
import type { StreamName } from '../../src/events/ids.ts';
import { openJetStreamLog } from '../../src/events/jetstream/log.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { startNatsCluster, type NatsCluster } from '../support/nats-cluster.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';
import { eventTypes } from '../../src/network/events.ts';

const natsStream = 'STARLING_test';
const stream = 'user-1' as StreamName;
const postId = '01928374-1234-7abc-8def-0123456789ab' as PostId;
const commitOf = (text: string): NewCommit => ({ events: [{ type: 'PostCreated', postId, text }], time: 1 });

async function open(nats: NatsCluster) {
  const ports = { name: 'test', clock: systemClock, random: systemRandom, logger: silentLogger };
  const log = await openJetStreamLog({ eventTypes, ...ports, servers: nats.urls, space: 'test', replicas: 3 });
  onTestFinished(() => log.close());
  return log;
}

/** Returns the error message with which opening the log fails, or undefined if it opens. */
async function openError(nats: NatsCluster): Promise<string | undefined> {
  return open(nats).then(
    () => undefined,
    (error: unknown) => {
      expect(error).toMatchObject({ code: 'LOG_CORRUPT' });
      return (error as Error).message;
    },
  );
}

/** Recreates the replicas from the leader, as the error message advises. */
async function recreateReplicas(nats: NatsCluster): Promise<void> {
  const manager = await (await nats.client()).jetstreamManager();
  for (const num_replicas of [1, 3]) {
    const { config } = await manager.streams.info(natsStream);
    await eventually(() => manager.streams.update(natsStream, { ...config, num_replicas }), `${num_replicas} replicas`, 30_000, 100);
    await eventually(
      async () => {
        const { cluster } = await manager.streams.info(natsStream);
        return cluster?.replicas?.length === num_replicas - 1 || (num_replicas === 1 && cluster?.replicas === undefined);
      },
      'the servers have applied the change',
      30_000,
      100,
    );
  }
}

it(
  'rejects a log whose replicas diverged in a power failure, until they are recreated from the leader',
  // Occasionally the two servers elect no leader after the simulated failure, so the replicas cannot diverge.
  { retry: { count: 1, condition: /the two others go on/ } },
  async () => {
    const nats = await startNatsCluster();
    onTestFinished(() => nats.remove());
    const log = await open(nats);
    const first = await log.append(stream, 'no-stream', commitOf('synced'));
    const leader = await nats.leaderOf(natsStream);
    const [old, down, cut] = [0, 1, 2].map((n) => nats.servers[(leader + n) % 3]!) as [
      NatsCluster['servers'][0],
      NatsCluster['servers'][0],
      NatsCluster['servers'][0],
    ];
    const disk = await tempDir('disk');

    // One server is briefly down, and another loses power just after it has acknowledged a commit.
    await eventually(async () => (await openError(nats)) === undefined, 'all have the first commit');
    await down.kill();
    await cp(cut.store, disk, { recursive: true });
    await eventually(() => log.append(stream, first, commitOf('acknowledged')).then(Boolean, () => false), 'it is acknowledged', 30_000);
    await cut.kill();
    await rm(cut.store, { recursive: true });
    await cp(disk, cut.store, { recursive: true });
    await old.kill();
    await Promise.all([cut.restart(), down.restart()]);
    const head = await eventually(() => log.head(stream), 'the two others go on', 60_000, 100);
    expect(head, 'they have lost the second commit').toEqual(first);
    await old.restart();

    const message = await eventually(() => openError(nats), 'one server has more than the leader', 60_000, 100);
    expect(message).toContain('commit 2 is not the same on all servers');
    expect(message).toContain('nats stream edit STARLING_test --replicas 1');
    await eventually(
      () => log.append(stream, first, commitOf('another')).then(Boolean, () => false),
      'the commit number is reused',
      30_000,
    );
    expect(await openError(nats)).toContain('commit 2 is not the same on all servers');

    await recreateReplicas(nats);
    const reopened = await eventually(() => open(nats).catch(() => undefined), 'it opens', 60_000, 500);
    expect(await reopened.head(stream)).toMatchObject({ version: 1 });
  },
);
