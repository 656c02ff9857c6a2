import { cp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { connect } from 'nats';
import { expect, onTestFinished, test } from 'vitest';
import { freshData } from '../support/fresh-data.ts';
import { gql, gqlAnswer, register } from '../support/graphql-client.ts';
import { startNatsServer } from '../support/nats-server.ts';
import type { NatsServer } from '../support/nats-server.ts';
import { endOrphans, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

/** Asks for the post, and so waits until the read models have it. */
const post = 'mutation ($input: CreatePostInput!) { createPost(input: $input) { post { id } userErrors { code } } }';

/** Sequence of the last message of the log. */
async function endOf({ url }: NatsServer): Promise<number> {
  const connection = await connect({ servers: url });
  const { state } = await (await connection.jetstreamManager()).streams.info('STARLING_starling');
  await connection.close();
  return state.last_seq;
}

test('while a log lacks its end, commands are refused and the gateway is not ready', { timeout: 120_000 }, async () => {
  const nats = await startNatsServer({ jetStream: true });
  onTestFinished(() => nats.remove());
  const dataDirectory = await freshData('end');
  const node = await startStarling({ dataDirectory, env: { NATS_URL: nats.url, STARLING_LOG: 'jetstream' } });
  onTestFinished(async () => {
    await node.stop();
    await endOrphans(dataDirectory);
  });
  const { token } = await register(node.url, 'ada');
  const write = async () => (await gqlAnswer(node.url, post, { input: { text: 'hello' } }, token)).errors[0]?.extensions?.code;
  const disks = await tempDir('disks');
  const save = (name: string) => cp(nats.store, join(disks, name), { recursive: true });
  const bringBack = async (name: string) => {
    await rm(nats.store, { recursive: true });
    await cp(join(disks, name), nats.store, { recursive: true });
    await nats.restart();
  };
  const copies = async () => (await (await fetch(`${node.url}/metrics`)).text()).match(/^starling_log_copies.*/gm);

  expect(await copies()).toEqual(['starling_log_copies 1', 'starling_log_copies_answering 1']);
  await nats.stop();
  expect(await copies()).toEqual(['starling_log_copies 1', 'starling_log_copies_answering 0']);
  await save('older');
  await nats.restart();
  await eventually(async () => (await write()) === undefined, 'posts are taken', 30_000);
  expect(await write()).toBeUndefined();
  // Statistics follow later than the network. Both have to stand past the end that is brought back.
  const lags = async () => (await gql(node.url, '{ cluster { projections { lagEvents } } }')).cluster.projections;
  await eventually(async () => (await lags()).every((each: { lagEvents: number }) => each.lagEvents === 0), 'all have the posts');
  await nats.stop();
  await save('newer');

  await bringBack('older');
  const end = await endOf(nats);
  expect(await Promise.all([write(), write(), write()])).toEqual(['OVERLOADED', 'OVERLOADED', 'OVERLOADED']);
  expect(await endOf(nats)).toBe(end);
  const readiness = await fetch(`${node.url}/readyz`);
  expect([readiness.status, await readiness.text()]).toEqual([
    503,
    expect.stringMatching(/are at commit \d, but the log ends at commit \d/),
  ]);

  const stopped = expect.stringMatching(/is past the end of the log/);
  const status = '{ cluster { projections { stoppedBy } } }';
  const isNamed = async () =>
    (await gql(node.url, status)).cluster.projections.every((each: { stoppedBy: string | null }) => each.stoppedBy !== null);
  await eventually(isNamed, 'the read models have stopped', 10_000);
  expect((await gql(node.url, status)).cluster.projections).toEqual([{ stoppedBy: stopped }, { stoppedBy: stopped }]);

  await nats.stop();
  await bringBack('newer');
  await eventually(async () => (await fetch(`${node.url}/readyz`)).ok, 'it is ready again', 30_000);
  expect(await write()).toBeUndefined();
});
