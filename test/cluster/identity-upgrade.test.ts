import { expect, onTestFinished, test } from 'vitest';
import { gql, register } from '../support/graphql-client.ts';
import { startNatsServer } from '../support/nats-server.ts';
import { allowAppMutation, newApp, requestAsApp } from '../support/oauth-app.ts';
import { startTestPostgres } from '../support/postgres.ts';
import { releasedProgram } from '../support/released-version.ts';
import { newDatabaseUrl } from '../support/small-site.ts';
import { startSmtpServer } from '../support/smtp-server.ts';
import { runScripted, runStarling, startStarling } from '../support/starling-process.ts';
import { input, password } from '../support/system-client.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

const emailOf = async (url: string, token: string) => (await gql(url, '{ email { address } }', {}, token)).email?.address;
const isValid = async (url: string, code: string) => (await gql(url, `{ invitationValid(code: "${code}") }`)).invitationValid;
const signsUp = async (url: string, handle: string, invitation: string) =>
  (await gql(url, `mutation { register(${input({ handle, password, invitation })}) { token } }`)).register.token !== null;

test('nodes of two versions share addresses, invitations and apps, which survive losing the database after the upgrade', async ({
  skip,
}) => {
  const released = await releasedProgram('last');
  if ('missing' in released) return skip(released.missing);
  const [nats, postgres, smtp] = await Promise.all([startNatsServer({ jetStream: true }), startTestPostgres(), startSmtpServer()]);
  onTestFinished(async () => void (await Promise.all([nats.remove(), postgres.stop(), smtp.stop()])));
  async function start(databaseUrl: string, program?: string) {
    const dataDirectory = await tempDir('node');
    const env = { NATS_URL: nats.url, DATABASE_URL: databaseUrl, STARLING_LOG: 'jetstream', STARLING_MAIL: smtp.settings.mail };
    const node = await startStarling({ dataDirectory, env, program, args: ['--public-url', smtp.settings.publicUrl] });
    onTestFinished(async () => void (await node.stop()));
    await eventually(async () => (await fetch(`${node.url}/readyz`)).ok, 'the read models are built', 60_000);
    const run = (...args: string[]) => runStarling([...args, '--data', dataDirectory]);
    const invite = async (): Promise<string> =>
      JSON.parse((await runScripted(['invitation', 'create', '--uses', '3', '--json', '--data', dataDirectory])).results).code;
    return { ...node, run, invite };
  }

  const databaseUrl = await newDatabaseUrl(postgres);
  const old = await start(databaseUrl, released.program);
  const [ada, ben] = [await register(old.url, 'ada'), await register(old.url, 'ben')];
  await old.run('registration', 'invited');
  const current = await start(databaseUrl);
  const rounds = [];
  for (const [name, writer, reader] of [
    ['current', current, old],
    ['old', old, current],
  ] as const) {
    await smtp.addConfirmedAddress(writer.url, ada.token, `ada@${name}.example`);
    await smtp.addConfirmedAddress(reader.url, ben.token, `ben@${name}.example`);
    await gql(writer.url, 'mutation { removeEmail(input: {}) { userErrors { code } } }', {}, ben.token);
    expect([await emailOf(reader.url, ada.token), await emailOf(reader.url, ben.token)]).toEqual([`ada@${name}.example`, undefined]);

    const [open, revoked] = [await writer.invite(), await reader.invite()];
    expect(await Promise.all([writer, reader].map(({ url }, index) => signsUp(url, `${name}${index}`, open)))).toEqual([true, true]);
    await writer.run('invitation', 'end', revoked);
    expect(await isValid(reader.url, revoked)).toBe(false);

    const app = await newApp(writer.url);
    const { code } = (await gql(reader.url, allowAppMutation, { query: app.query() }, ada.token)).allowApp;
    expect((await app.redeem({ code }, reader.url)).status).toBe(200);
    rounds.push({ name, open, revoked, app });
  }
  const status = async () => (await current.run('status')).output;
  expect(await status()).toContain('not in the event log yet');

  await old.stop();
  await expect.poll(status, { timeout: 90_000, interval: 1_000 }).not.toContain('not in the event log yet');
  await current.stop();

  const { url } = await start(await newDatabaseUrl(postgres));
  const logIn = async (handle: string) => (await gql(url, `mutation { login(${input({ handle, password })}) { token } }`)).login.token;
  expect([await emailOf(url, await logIn('ada')), await emailOf(url, await logIn('ben'))]).toEqual(['ada@old.example', undefined]);
  for (const { name, open, revoked, app } of rounds) {
    expect([await signsUp(url, `${name}_last`, open), await isValid(url, open), await isValid(url, revoked)]).toEqual([true, false, false]);
    expect((await requestAsApp(url, 'POST /oauth/token', '', { grant_type: 'client_credentials', ...app.pair })).status).toBe(200);
  }
}, 240_000);
