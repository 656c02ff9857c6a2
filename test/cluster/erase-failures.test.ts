import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { stateSubjectOf } from '../../src/events/jetstream/editions/state.ts';
import { editionOf } from '../../src/events/jetstream/message.ts';
import { startErasingNode, type ErasingNode } from '../support/erasure/erasing-node.ts';
import { beginScenario, type Scenario } from '../support/erasure/scenario.ts';
import { findMarkers } from '../support/find-markers.ts';
import { startNatsCluster, type NatsCluster } from '../support/nats-cluster.ts';
import type { NatsServer } from '../support/nats-server.ts';
import { startTestPostgres, type TestPostgres } from '../support/postgres.ts';
import { newDatabaseUrl } from '../support/small-site.ts';
import { createTempDir, type TempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

// Two nodes share a log on three NATS servers, and both receive writes. PostgreSQL is external, so its files are not searched.

let nats: NatsCluster;
let postgres: TestPostgres;
let folder: TempDir;
let erasing: ErasingNode;
let other: ErasingNode;
let env: Record<string, string>;

beforeAll(async () => {
  [nats, postgres, folder] = await Promise.all([startNatsCluster(), startTestPostgres(), createTempDir('erase')]);
  env = {
    NATS_URL: nats.urls.join(','),
    DATABASE_URL: await newDatabaseUrl(postgres),
    STARLING_LOG: 'jetstream',
    STARLING_LOG_REPLICAS: '3',
    STARLING_MEDIA: join(folder.path, 'media'),
    // No test here cuts the power, so there is no need to wait for a sync.
    STARLING_NATS_SYNC_INTERVAL: 'always',
  };
  erasing = await startErasingNode({ dataDirectory: join(folder.path, 'erasing'), env });
  other = await startErasingNode({ dataDirectory: join(folder.path, 'other'), env });
});

afterAll(async () => {
  await Promise.all([erasing?.remove(), other?.remove()]);
  await Promise.all([nats.remove(), postgres.stop(), folder.remove()]);
});

function begin(): Promise<Scenario> {
  const folders = [folder.path, ...nats.servers.map(({ store }) => store)];
  return beginScenario(erasing, { folders, media: env['STARLING_MEDIA']!, writeTo: [erasing, other] });
}

async function listLogStreams(): Promise<string[]> {
  const { streams } = await (await nats.client()).jetstreamManager();
  return (await streams.names().next()).filter((name) => editionOf('starling', name) !== undefined);
}

async function findServer(role: 'leader' | 'follower'): Promise<NatsServer> {
  const streams = await listLogStreams();
  expect(streams).toHaveLength(1);
  const leader = await nats.leaderOf(streams[0]!);
  return nats.servers[role === 'leader' ? leader : (leader + 1) % 3]!;
}

async function waitUntilPossible(): Promise<void> {
  const hasNoObstacle = async () => expect(await erasing.succeed('erase', '--dry-run')).not.toContain('cannot start');
  await eventually(() => hasNoObstacle().then(() => true), 'an erasure can start', 90_000, 500);
}

const failures = {
  async 'is completed by another node after kill -9 in the main phases'() {
    const scenario = await begin();
    for (const phase of ['copying the log', 'switching to the copy', 'deleting the old log']) {
      expect(await erasing.interrupt(phase, () => erasing.process.kill())).toMatchObject({ code: 'CONNECTION_LOST' });
      expect(await listLogStreams()).toHaveLength(2);
      await erasing.restart();
      expect((await other.status()).warnings).toEqual([expect.stringContaining('was interrupted')]);
    }
    await other.succeed('erase', '--grace', '0');
    await scenario.expectErased();
  },

  async 'loses nothing if the leader is killed during the switch'() {
    const scenario = await begin();
    const leader = await findServer('leader');
    // The switch starts when the node publishes this state, and cannot be canceled from then on.
    let killed: Promise<void> | undefined;
    const client = await nats.client();
    client.subscribe(stateSubjectOf('starling'), {
      callback(_, message) {
        if (message.json<{ phase: string }>().phase === 'switching') killed ??= leader.kill();
      },
    });
    await client.flush();
    const { exitCode, output } = await erasing.run('erase', '--grace', '0');
    expect(killed, output).toBeDefined();
    // The two remaining servers must accept writes.
    await scenario.expectWrites();
    await leader.restart();
    expect({ exitCode, output }).toEqual({ exitCode: 1, output: expect.stringContaining('NATS') });
    await waitUntilPossible();
    await scenario.eraseAndCheck();
  },

  async 'does not report success while a replica that has the content is absent'() {
    const scenario = await begin();
    const [follower, { lastRun }] = [await findServer('follower'), await erasing.status()];
    const absence = expect.stringContaining(`responding and up to date (n${nats.servers.indexOf(follower)})`);
    expect(await erasing.interrupt('deleting the old log', () => follower.kill())).toMatchObject({
      message: expect.stringContaining('NATS'),
    });
    await scenario.expectWrites();
    expect(await erasing.run('erase', '--grace', '0')).toEqual({ exitCode: 1, output: absence });
    expect(await other.status()).toMatchObject({ lastRun: lastRun && { completedAt: lastRun.completedAt }, warnings: [absence] });
    expect(await findMarkers([follower.store], scenario.markers)).not.toEqual({});

    await follower.restart();
    await waitUntilPossible();
    const error = await erasing.interrupt('checking the copy', () => follower.kill());
    await follower.restart();
    expect(error).toMatchObject({ code: 'LOG_UNAVAILABLE' });
    await waitUntilPossible();
    await scenario.eraseAndCheck();
  },
};

test.for(Object.entries(failures))('an erasure on replicated JetStream %s', { tags: 'costly' }, ([, expectSurvived]) => expectSurvived());
