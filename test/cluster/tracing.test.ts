import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { register } from '../support/graphql-client.ts';
import { startNatsServer, type NatsServer } from '../support/nats-server.ts';
import { startTestPostgres, type TestPostgres } from '../support/postgres.ts';
import { launchStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { namesOf, postPath, postTraced, startTraceCollector, type TraceCollector } from '../support/trace-collector.ts';
import { eventually } from '../support/wait-for.ts';

let nats: NatsServer;
let postgres: TestPostgres;
let collector: TraceCollector;
beforeAll(async () => {
  [nats, postgres, collector] = await Promise.all([startNatsServer({ jetStream: true }), startTestPostgres(), startTraceCollector()]);
});
afterAll(() => Promise.all([nats?.remove(), postgres?.stop(), collector?.stop()]));

/** Starts one node for each role. */
async function startNodes() {
  const { target } = await postgres.createDatabase();
  const env = {
    ...collector.env,
    NATS_URL: nats.url,
    DATABASE_URL: `postgresql:///${target.database}?user=${target.user}&host=${encodeURIComponent(target.host)}`,
    STARLING_LOG: 'jetstream',
    STARLING_LOG_REPLICAS: '1',
  };
  async function start(role: string) {
    const node = launchStarling(['start', '--roles', role], env);
    onTestFinished(async () => {
      node.child.kill('SIGKILL');
      await node.ended;
    });
    await eventually(() => node.output().includes('is ready'), `the ${role} node is ready`, 60_000);
    return node.child;
  }
  const actors = await start('actors');
  await start('projections');
  const gateway = await startStarling({ dataDirectory: await tempDir('node'), args: ['--roles', 'gateway'], env });
  onTestFinished(() => gateway.kill());
  const { token } = await register(gateway.url, 'ada');
  return {
    actors,
    post: () => postTraced(gateway.graphqlUrl, { query: 'mutation { createPost(input: { text: "hi" }) { position } }' }, token),
  };
}

test('a trace crosses three nodes over NATS, and shows each attempt of a retried command', async () => {
  const { actors, post } = await startNodes();
  const path = await collector.pathTo(await post(), 'project network');
  expect(namesOf(path)).toEqual(['POST /graphql', 'mutation createPost', ...postPath]);
  expect([...new Set(path.map(({ resource }) => resource['starling.roles']))]).toEqual(['gateway', 'actors', 'projections']);

  const before = collector.spans.length;
  actors.kill('SIGSTOP');
  const retrying = post();
  // The stopped node cannot reply, so the first attempt times out.
  const failed = await eventually(() => collector.spans.slice(before).find(({ hasFailed }) => hasFailed), 'an attempt fails');
  actors.kill('SIGCONT');
  const retried = await retrying;
  const [, , command] = await collector.pathTo(retried, 'project network');
  expect(failed).toMatchObject({ name: 'request', parentSpanId: command!.spanId, attributes: { 'messaging.system': 'nats' } });
  expect(command).toMatchObject({ hasFailed: false, attributes: { 'starling.command.outcome': 'accepted' } });
  expect(collector.spansOf(retried).filter(({ name }) => name === 'append')).toHaveLength(1);
});
