import { expect, onTestFinished, test } from 'vitest';
import { runNode } from '../../src/operations/run-node.ts';
import { readConfig } from '../../src/config/config.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { natsMissing, startNatsServer } from '../support/nats-server.ts';
import { signUp } from '../support/user-client.ts';
import { startTestPostgres } from '../support/postgres.ts';
import { tempDir } from '../support/temp-dir.ts';

test(
  'a command travels over NATS to its actor, and its event through JetStream and PostgreSQL to a subscriber',
  { tags: 'journey' },
  async ({ skip }) => {
    skip(natsMissing !== undefined, natsMissing);
    const nats = await startNatsServer({ jetStream: true });
    onTestFinished(() => nats.remove());
    const postgres = await startTestPostgres();
    onTestFinished(() => postgres.stop());
    const { host, user, database } = (await postgres.createDatabase()).target;
    const environment = { NATS_URL: nats.url, DATABASE_URL: `postgresql:///${database}?user=${user}&host=${host}` };

    // Each node has one role, so no step can take a shortcut within a node.
    async function start(roles: string) {
      const config = readConfig({ roles, log: 'jetstream', port: '0', data: await tempDir(roles) }, environment, false);
      const { node, stop } = await runNode(config, config.roles, silentLogger);
      onTestFinished(() => stop());
      return node;
    }
    await start('actors');
    await start('projections');
    const gateway = await start('gateway');

    const [ada, ben] = await signUp(gateway.url!, 'ada', 'ben');
    expect(await ben.ask('{ cluster { transport eventLog } }')).toEqual({ cluster: { transport: 'nats', eventLog: 'jetstream' } });
    const { follow } = await ben.ask('mutation { follow(input: { handle: "ada" }) { position } }');
    const home = ben.listen(`homeTimeline(since: "${follow.position}") { node { id text } }`);
    const { id } = await ada.post('Hello over NATS');

    const edges = [{ node: { id, text: 'Hello over NATS' } }];
    await expect.poll(() => home.entries).toEqual(edges);
    expect(await ben.ask('{ homeTimeline { edges { node { id text } } } }')).toEqual({ homeTimeline: { edges } });
  },
);
