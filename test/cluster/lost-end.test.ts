import { cp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { connect } from 'nats';
import { expect, onTestFinished, test } from 'vitest';
import { freshData } from '../support/fresh-data.ts';
import { gql, gqlResponse, register } from '../support/graphql-client.ts';
import { startNatsServer, type NatsServer } from '../support/nats-server.ts';
import { endOrphans, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

/** Selecting `post` makes the mutation wait for the read model. */
const post = 'mutation ($input: CreatePostInput!) { createPost(input: $input) { post { id } userErrors { code } } }';

/** Returns the sequence number of the log's last message. */
async function lastSequenceOf({ url }: NatsServer): Promise<number> {
  const connection = await connect({ servers: url });
  const { state } = await (await connection.jetstreamManager()).streams.info('STARLING_starling');
  await connection.close();
  return state.last_seq;
}

test('rejects commands and is not ready while the newest part of the log is missing', async () => {
  const nats = await startNatsServer({ jetStream: true });
  onTestFinished(() => nats.remove());
  const dataDirectory = await freshData('end');
  const node = await startStarling({ dataDirectory, env: { NATS_URL: nats.url, STARLING_LOG: 'jetstream' } });
  onTestFinished(async () => {
    await node.stop();
    await endOrphans(dataDirectory);
  });
  const { token } = await register(node.url, 'ada');
  const write = async () => (await gqlResponse(node.url, post, { input: { text: 'hello' } }, token)).errors[0]?.extensions?.code;
  const disks = await tempDir('disks');
  const save = (name: string) => cp(nats.store, join(disks, name), { recursive: true });
  const restore = async (name: string) => {
    await rm(nats.store, { recursive: true });
    await cp(join(disks, name), nats.store, { recursive: true });
    await nats.restart();
  };
  const replicaMetrics = async () => (await (await fetch(`${node.url}/metrics`)).text()).match(/^starling_log_copies.*/gm);

  expect(await replicaMetrics()).toEqual(['starling_log_copies 1', 'starling_log_copies_answering 1']);
  await nats.stop();
  expect(await replicaMetrics()).toEqual(['starling_log_copies 1', 'starling_log_copies_answering 0']);
  await save('older');
  await nats.restart();
  await eventually(async () => (await write()) === undefined, 'posts are accepted', 30_000);
  expect(await write()).toBeUndefined();
  // The other projections lag more than the network projection. All must be past the end of the older log.
  const lags = async () => (await gql(node.url, '{ cluster { projections { lagEvents } } }')).cluster.projections;
  await eventually(
    async () => (await lags()).every((each: { lagEvents: number }) => each.lagEvents === 0),
    'all projections have caught up',
  );
  await nats.stop();
  await save('newer');

  await restore('older');
  const end = await lastSequenceOf(nats);
  expect(await Promise.all([write(), write(), write()])).toEqual(['OVERLOADED', 'OVERLOADED', 'OVERLOADED']);
  expect(await lastSequenceOf(nats)).toBe(end);
  const readiness = await fetch(`${node.url}/readyz`);
  expect([readiness.status, await readiness.text()]).toEqual([
    503,
    expect.stringMatching(/are at commit \d, but the log ends at commit \d/),
  ]);

  const stopped = expect.stringMatching(/is past the end of the log/);
  const status = '{ cluster { projections { stoppedBy } } }';
  const haveStopped = async () =>
    (await gql(node.url, status)).cluster.projections.every((each: { stoppedBy: string | null }) => each.stoppedBy !== null);
  await eventually(haveStopped, 'the read models have stopped', 10_000);
  expect((await gql(node.url, status)).cluster.projections).toEqual([
    { stoppedBy: stopped },
    { stoppedBy: stopped },
    { stoppedBy: stopped },
  ]);

  await nats.stop();
  await restore('newer');
  await eventually(async () => (await fetch(`${node.url}/readyz`)).ok, 'it is ready again', 30_000);
  expect(await write()).toBeUndefined();
});
