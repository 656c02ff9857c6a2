import { expect, onTestFinished, test } from 'vitest';
import { startCluster } from '../support/cluster-process.ts';
import { runScripted } from '../support/starling-process.ts';
import { signUp, userClient } from '../support/user-client.ts';
import { eventually } from '../support/wait-for.ts';
import { startReceiver } from '../support/webhook-receiver.ts';

test('one gateway sends, and another takes over when it freezes or is killed', async () => {
  const receiver = await startReceiver();
  const cluster = await startCluster({ gateways: 2, actors: 1, projections: 1, 'nats-servers': 1 }, receiver.env);
  onTestFinished(async () => void (await cluster.stop()));
  const [{ token }] = await signUp(cluster.url, 'ada');
  const gateways = cluster.gatewayUrls.map((url, index) => ({ url, name: `gateway-${index + 1}`, ...userClient(url, 'ada', token) }));
  await gateways[0]!.post('one');
  await gateways[1]!.post('two');
  await receiver.until('two');
  const [frozen] = await Promise.all([receiver.holdNext(), gateways[0]!.post('three')]);
  const hasSent = await Promise.all(
    gateways.map(async ({ url }) => (await (await fetch(`${url}/metrics`)).text()).includes('starling_webhook_requests_total{')),
  );
  expect(hasSent.filter(Boolean)).toHaveLength(1);
  const [first, second] = [gateways[hasSent.indexOf(true)]!, gateways[hasSent.indexOf(false)]!];

  cluster.signal(first.name, 'SIGSTOP');
  try {
    await second.post('four');
    await receiver.until('four');
    // When the first gateway wakes up, this late response must not move the checkpoint back.
    frozen.response.end();
  } finally {
    cluster.signal(first.name, 'SIGCONT');
  }

  const [killed] = await Promise.all([receiver.holdNext(), second.post('five')]);
  await second.post('six');
  await cluster.kill(second.name);
  expect(await receiver.until('six')).toEqual(['one', 'two', 'three', 'four', 'five', 'six']);
  expect(receiver.accepted.map(({ id }) => id)).toEqual(expect.arrayContaining([frozen.id, killed.id]));

  receiver.handle = ({ response }) => void response.writeHead(503).end();
  expect(await runScripted(['webhook', 'seek', 'start', '--data', `${cluster.directory}/projections-1`])).toMatchObject({ exitCode: 0 });
  const status = async (...args: string[]) => (await runScripted(['status', '--data', cluster.directory, ...args])).results;
  await eventually(async () => JSON.parse(await status('--json')).webhook.lastError?.includes('503'), 'status shows the error', 30_000);
  expect(await status()).toMatch(/Webhook:\n.*\n +delivery .* behind/);
});
