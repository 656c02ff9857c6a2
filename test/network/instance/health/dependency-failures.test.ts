import { rename } from 'node:fs/promises';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { statusOf, untilAlertIs, untilNoWarnings, warningAbout } from '../../../support/dependency-status.ts';
import { gql, register } from '../../../support/graphql-client.ts';
import { upload } from '../../../support/images.ts';
import { startSmtpServer, type SmtpServer } from '../../../support/smtp-server.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

let smtp: SmtpServer;
let system: WholeSystem;
const logins = { accepted: true, helo: '' };

beforeAll(async () => {
  smtp = await startSmtpServer({
    disabledCommands: ['STARTTLS'],
    onAuth(_, { hostNameAppearsAs }, done) {
      logins.helo = hostNameAppearsAs;
      if (logins.accepted) return done(null, { user: 'starling' });
      done(new Error('5.7.8 Username and Password not accepted'));
    },
  });
  system = await startWholeSystem({
    secondGateway: true,
    operators: '*',
    mail: smtp.settings.mail.replace('//', '//starling:hush@'),
    publicUrl: 'https://social.example',
  });
});
afterAll(async () => {
  await system?.stop();
  await smtp?.stop();
});

const sql = (text: string) => system.node.readSide!.database.query<Record<string, unknown>>({ text });
const signUp = async (handle: string) => (await register(system.urls[0], handle, 'correct horse')).token;

async function userWithAddress(handle: string) {
  const [token, address] = [await signUp(handle), `${handle}@example.org`];
  await smtp.addConfirmedAddress(system.urls[0], token, address);
  const requestReset = (url = system.urls[0]) =>
    gql(url, `mutation { requestPasswordReset(input: { account: "${handle}" }) { userErrors { code } } }`);
  return { token, address, requestReset };
}

describe('email', () => {
  test('uses the public host name in EHLO', async () => {
    await userWithAddress('ada');
    expect(logins.helo).toBe('social.example');
  });

  test('a rejected sender address leaves the email queued, and does not flag the recipient', async () => {
    const { token, address, requestReset } = await userWithAddress('ben');
    smtp.injectFaults(address, ...Array<string>(20).fill('550 5.1.0 Sender address rejected: User unknown'));
    await requestReset();
    expect(await warningAbout(system, 'Sender address rejected')).not.toContain(address);
    expect((await gql(system.urls[0], '{ email { refused } }', {}, token)).email.refused).toBe(false);
    smtp.injectFaults(address);
    await smtp.next(address);
    await untilNoWarnings(system);
  });

  test('a failed login pauses every gateway and raises the alert, but leaves the node ready', async () => {
    const { address, requestReset } = await userWithAddress('cyd');
    logins.accepted = false;
    await requestReset();
    await warningAbout(system, '535 5.7.8 Username and Password not accepted');
    await untilAlertIs(system, 'mail', 1);
    const finding = { level: 'DEGRADED', text: expect.stringContaining('535 5.7.8') };
    expect((await statusOf(system)).findings).toMatchObject([finding]);
    await expect
      .poll(() => gql(system.urls[0], '{ machineRoom { findings { level text } } }'))
      .toEqual({ machineRoom: { findings: [finding] } });
    expect(await system.node.metrics.text()).toContain('starling_findings{level="degraded",topic="dependency"} 1');
    for (const url of system.urls) await requestReset(url);
    expect([(await statusOf(system)).healthy, (await system.node.ready()).ready]).toEqual([true, true]);
    expect(await sql('select queue, last_error from starling.delivery_destinations')).toEqual([
      { queue: 'mail', last_error: expect.stringContaining('535') },
    ]);

    logins.accepted = true;
    for (let count = 0; count < 3; count++) await smtp.next(address);
    await untilAlertIs(system, 'mail', 0);
    await expect.poll(() => system.node.metrics.text()).not.toContain('starling_findings{');
    expect(smtp.unreadOf(address)).toEqual([]);
  });
});

test(
  'storage that can be read but not written is reported, less urgently with time, until an upload succeeds',
  { tags: 'journey' },
  async () => {
    const token = await signUp('dee');
    const incoming = system.node.directory.inside('media/incoming');
    await rename(incoming, `${incoming}.away`);
    expect((await upload(system.urls[1], token)).status).toBe(503);
    expect(await warningAbout(system, 'media storage (uploads)')).toContain('ENOENT');
    await untilAlertIs(system, 'storage', 1);

    await sql(`update starling.dependency_health set observed_at = now() - interval '1 hour'`);
    await untilAlertIs(system, 'storage', 0);
    await warningAbout(system, 'media storage (uploads)');

    await rename(`${incoming}.away`, incoming);
    expect(await upload(system.urls[0], token)).toMatchObject({ status: 200 });
    await untilNoWarnings(system);
  },
);
