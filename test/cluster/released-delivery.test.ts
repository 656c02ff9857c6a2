import { expect, onTestFinished, test } from 'vitest';
import { oldestSupported } from '../../src/actors/cluster/oldest-supported.ts';
import { gql, register } from '../support/graphql-client.ts';
import { startNatsServer } from '../support/nats-server.ts';
import { startTestPostgres } from '../support/postgres.ts';
import { startPushService } from '../support/push-service.ts';
import { releasedProgram } from '../support/released-version.ts';
import { startSmtpServer } from '../support/smtp-server.ts';
import { runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

test('emails and Web Push notifications arrive exactly once across a rolling upgrade and kill -9', async (context) => {
  const released = await releasedProgram(oldestSupported.release);
  if ('missing' in released) return context.skip(released.missing);
  const [nats, postgres, smtp, service] = await Promise.all([
    startNatsServer({ jetStream: true }),
    startTestPostgres(),
    startSmtpServer(),
    startPushService(),
  ]);
  onTestFinished(async () => void (await Promise.all([nats.remove(), postgres.stop(), smtp.stop(), service.close()])));
  const { target, database } = await postgres.createDatabase();
  const env = {
    NATS_URL: nats.url,
    DATABASE_URL: `postgresql:///${target.database}?user=${target.user}&host=${encodeURIComponent(target.host)}`,
    STARLING_LOG: 'jetstream',
  };
  async function start(program?: string) {
    const args = ['--public-url', smtp.settings.publicUrl, '--push-services', service.url, '--rates', 'off'];
    const node = await startStarling({
      dataDirectory: await tempDir('node'),
      args,
      env: { ...env, STARLING_MAIL: smtp.settings.mail, STARLING_INTERNET_ACCESS: 'none' },
      program,
    });
    onTestFinished(() => node.kill());
    return node;
  }

  const old = await start(released.program);
  const [ada, ben] = [await register(old.url, 'ada', 'correct horse'), await register(old.url, 'ben', 'correct horse')];
  const address = 'ada@example.org';
  await smtp.addConfirmedAddress(old.url, ada.token, address);
  const device = service.newDevice((await gql(old.url, '{ webPushKey }', {}, ada.token)).webPushKey);
  const subscribe = 'mutation ($input: WebPushInput!) { subscribeWebPush(input: $input) { userErrors { code } } }';
  await gql(old.url, subscribe, { input: { ...device.subscription, mentions: true, answers: true } }, ada.token);

  function setAvailable(isAvailable: boolean): void {
    device.status = isAvailable ? 201 : 503;
    smtp.injectFaults(address, ...Array<string>(isAvailable ? 0 : 100).fill('451 4.3.0 Sender lookup failed'));
  }
  async function notify(url: string, text: string): Promise<void> {
    await gql(url, 'mutation { requestPasswordReset(input: { account: "ada" }) { userErrors { code } } }');
    await gql(url, `mutation { createPost(input: { text: "@ada ${text}" }) { userErrors { code } } }`, {}, ben.token);
  }
  const queued = () => database.query({ text: 'select from starling.mails union all select from starling.pushes' });
  const untilQueued = (count: number) => eventually(async () => (await queued()).length === count, `${count} jobs are queued`, 90_000, 100);

  setAvailable(false);
  await notify(old.url, 'before');
  const current = await start();
  await notify(current.url, 'during');
  await untilQueued(4);
  setAvailable(true);
  await untilQueued(0);

  setAvailable(false);
  await notify(old.url, 'killed');
  await untilQueued(2);
  await old.kill();
  // Skip the rest of any lease that the killed node held.
  for (const table of ['mails', 'pushes']) await database.query({ text: `update starling.${table} set due_at = now()` });
  const clusterStatus = async () => (await runStarling(['status'], { env })).output;
  await eventually(async () => /DEGRADED\n.*Sender lookup failed/.test(await clusterStatus()), 'status shows the reason', 60_000);
  setAvailable(true);
  await untilQueued(0);

  expect(device.received.map(({ body }) => body).toSorted()).toEqual(['@ada before', '@ada during', '@ada killed']);
  const ids = smtp.unreadOf(address).map(({ parsed }) => parsed.messageId);
  expect([ids.length, new Set(ids).size]).toEqual([3, 3]);
});
