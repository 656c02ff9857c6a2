import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { parseTrustedProxies } from '../../src/config/addresses/trusted-proxies.ts';
import { crash, startCluster, withAlias } from '../support/containers/compose.ts';
import { dockerMissing, startDockerMachine } from '../support/containers/docker.ts';
import type { Machine } from '../support/containers/machine.ts';
import { commandsOf } from '../support/containers/manual.ts';
import { setUpSite, type Site } from '../support/containers/site.ts';
import { register } from '../support/graphql-client.ts';
import { readPage } from '../support/page-links.ts';
import { userClient } from '../support/user-client.ts';

const manual = commandsOf('docs/running/docker.md');

describe('the Compose cluster, run as the manual says', () => {
  let machine: Machine;
  let url: string;
  let site: Site;
  let strangersSignUp: unknown;
  const run = (commands: string) => withAlias(machine, commands);
  const starling = (args: string) => run(`dc exec gateway starling ${args}`);

  beforeEach(({ skip }) => void (dockerMissing && skip(dockerMissing)));
  afterAll(() => machine?.stop());
  beforeAll(async () => {
    if (dockerMissing) return;
    machine = await startDockerMachine();
    url = await machine.reach('localhost:8080');
    const output = await machine.run(startCluster);
    strangersSignUp = await register(url, 'stranger').catch((error: Error) => error.message);
    site = await setUpSite(url, output, starling);
  });

  test('admits nobody through its port before the setup', () => {
    expect(strangersSignUp).toBe('stranger: site-not-set-up');
  });

  test('delivers a post to subscribers on both gateways', async () => {
    const ada = userClient(url, 'ada', site.token);
    const subscriptions = Array.from({ length: 4 }, () => ada.listen<{ node: { text: string } }>('homeTimeline { node { text } }'));
    for (const index of [1, 2])
      await expect
        .poll(() => run(`dc exec --index ${index} gateway starling status`), { timeout: 60_000 })
        .toMatch(/gateway .+ [1-3] subscriptions?$/m);
    await expect
      .poll(async () => (await ada.post('Hello')) && subscriptions.map(({ entries }) => entries[0]), { timeout: 60_000, interval: 1_000 })
      .toEqual(Array(4).fill({ node: { text: 'Hello' } }));
  });

  test('keeps its monitoring paths private, and its health checks out of the log', async () => {
    for (const path of ['/metrics', '/readyz']) expect((await fetch(url + path)).status, path).toBe(404);
    expect(await run('dc logs actors')).not.toContain('"job":"status"');
  });

  test('warns about a proxy on the host, whose address is among those that the manual says to trust', async () => {
    await fetch(url, { headers: { 'x-forwarded-for': '198.51.100.7' } });
    await expect.poll(() => run('dc logs gateway')).toContain('from an untrusted proxy');
    const proxy = await run("docker inspect --format '{{.NetworkSettings.Networks.starling_front.Gateway}}' starling-balancer-1");
    const [, trusted = ''] = manual.quoted('TRUST_PROXY=172.31.243.0/24').split('=');
    expect(parseTrustedProxies([trusted]).includes(proxy)).toBe(true);
  });

  test('gives shards to added actor nodes', async () => {
    await site.underLoad(async () => {
      await run(manual.quoted('dc up --detach --scale actors=5'));
      await expect.poll(async () => (await starling('status')).match(/actors, [1-9]\d* shards/g), { timeout: 120_000 }).toHaveLength(5);
    });
    await site.expectEverythingKept();
  });

  test.for(['actors', 'projections', 'gateway', 'nats-1', 'postgres', 'balancer'])(
    'restarts a killed container of %s, and loses no acknowledged write',
    async (service) => {
      console.log(service, await site.underLoad(() => crash(machine, `starling-${service}-1`)));
      await site.expectEverythingKept();
    },
  );

  test('does not report a failure when its gateways return after a while', async () => {
    await run('dc stop gateway');
    const failedChecks = async () => Number(await run("docker inspect --format '{{.State.Health.FailingStreak}}' starling-balancer-1"));
    await expect.poll(failedChecks, { timeout: 120_000, interval: 1_000 }).toBeGreaterThan(3);
    await run('dc up --detach --wait');
    await site.expectEverythingKept();
  });

  test('leaves only its named volumes when it is taken down, and comes up with its data', async () => {
    await run(manual.quoted('dc down'));
    expect(await run('docker ps --all --quiet; docker network ls --quiet --filter type=custom')).toBe('');
    expect((await run('docker volume ls --quiet')).split('\n').filter((name) => !name.startsWith('starling_'))).toEqual([]);
    await run('dc up --detach --wait');
    await site.underLoad(() => starling('status'));
    await site.expectEverythingKept();
  });

  test('changes the password of PostgreSQL as .env.example says', async () => {
    const [command] = /dc exec postgres .+/.exec(readPage('docker/.env.example'))!;
    await run(`
      sed -i 's/^POSTGRES_PASSWORD=.*/POSTGRES_PASSWORD=changed/' docker/.env
      printf 'changed\\nchanged\\n' | ${command}
      dc up --detach --wait`);
    await site.underLoad(() => starling('status'));
    await site.expectEverythingKept();
  });

  test('restores a backup file into empty volumes', async () => {
    await run(manual.block('gateway backup'));
    await run('dc down --volumes');
    await run(manual.block('gateway restore'));
    await site.underLoad(() => starling('status'));
    await site.expectEverythingKept();
    expect(await starling('verify --media')).toMatch(/^sound$/m);
  });

  test('gets a lost media volume back from the backup file', async () => {
    await run('dc down && docker volume rm starling_media');
    await run(manual.block('media repair'));
    await site.expectEverythingKept();
  });
});
