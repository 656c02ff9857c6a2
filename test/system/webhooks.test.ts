import { spawn } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { expect, onTestFinished, test } from 'vitest';
import { freePorts } from '../../src/operations/cluster/free-ports.ts';
import { createCertificates } from '../support/certificates.ts';
import { freshData } from '../support/fresh-data.ts';
import { runScripted, startStarling, type StarlingOptions } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { signUp } from '../support/user-client.ts';
import { eventually } from '../support/wait-for.ts';
import { startReceiver, webhookSecret } from '../support/webhook-receiver.ts';

async function start(options: StarlingOptions) {
  const starling = await startStarling(options);
  onTestFinished(async () => void (await starling.stop()));
  return starling;
}

test('with four cores, kill -9 during a request repeats only that request', async () => {
  const receiver = await startReceiver();
  const options = { dataDirectory: await freshData('webhook'), env: receiver.env, args: ['--cores', '4'] };
  const killed = await start(options);
  const [ada] = await signUp(killed.url, 'ada');
  await ada.post('before');
  await receiver.until('before');
  const [held] = await Promise.all([receiver.holdNext(), ada.post('in flight')]);
  await ada.post('after');
  await killed.kill();

  const { url } = await start(options);
  expect(await receiver.until('after')).toEqual(['before', 'in flight', 'after']);
  expect(receiver.accepted.at(-2)).toMatchObject({ id: held.id, body: held.body });
  const metrics = async () => (await fetch(`${url}/metrics`)).text();
  await eventually(async () => (await metrics()).includes('starling_webhook_requests_total{outcome="204"} 2'), 'both requests are counted');
});

test("the manual's receiver and commands work", async () => {
  const [data, [port]] = [await freshData('webhook'), await freePorts(1)];
  const run = async (...args: string[]) => (await runScripted([...args, '--data', data])).results;
  const env = { STARLING_WEBHOOK_URL: `http://me:hunter2@127.0.0.1:${port}/hunter2`, STARLING_WEBHOOK_SECRET: webhookSecret };
  const starling = await start({ dataDirectory: data, env, args: ['--log-level', 'debug'] });
  await (await signUp(starling.url, 'ada'))[0].post('Hello, webhook!');
  await eventually(async () => /DEGRADED\n +webhook delivery .*ECONNREFUSED/.test(await run('status')), 'status shows the error', 30_000);
  expect(await run('status')).toMatch(new RegExp(`Webhook:\n +receiver +http://127.0.0.1:${port}\n +delivery .* behind`));
  await starling.stop();
  expect(starling.output()).toContain('webhook delivery failed');
  for (const secret of ['hunter2', webhookSecret.slice(6)]) expect(starling.output()).not.toContain(secret);

  const { previous, cursor } = JSON.parse(await run('webhook', 'seek', 'now', '--json'));
  const page = await readFile(new URL('../../docs/building/webhooks.md', import.meta.url), 'utf8');
  const program = /```js\n(.*?)```/s.exec(page)![1]!.replace('3000', String(port));
  const receiver = spawn(process.execPath, ['--input-type=module', '--eval', program], { env });
  onTestFinished(() => void receiver.kill());
  let printed = '';
  receiver.stdout.on('data', (chunk) => (printed += chunk));
  await start({ dataDirectory: data, env });
  expect(cursor > previous).toBe(true);
  expect(await run('webhook', 'seek', previous)).toContain(
    `the events after ${previous}.\nTo go back, repeat this command with the cursor 01`,
  );
  await eventually(() => /^user\.created \S+\npost\.created Hello, webhook!\n$/.test(printed), 'the receiver prints each event once');
});

test('delivers over HTTPS only once the certificate is trusted', async () => {
  const { ca, server } = await createCertificates(await tempDir('tls'));
  const receiver = await startReceiver({ cert: await readFile(server.cert), key: await readFile(server.key) });
  const dataDirectory = await freshData('webhook');
  const starling = await start({ dataDirectory, env: receiver.env });
  await (await signUp(starling.url, 'ada'))[0].post('encrypted');
  await eventually(() => starling.output().includes('unable to verify the first certificate'), 'the certificate is rejected');
  await starling.stop();
  await start({ dataDirectory, env: { ...receiver.env, NODE_EXTRA_CA_CERTS: ca } });
  expect(await receiver.until('encrypted')).toEqual(['encrypted']);
});
