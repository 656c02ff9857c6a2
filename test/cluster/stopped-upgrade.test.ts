import { connect } from 'nats';
import { expect, onTestFinished, test } from 'vitest';
import { oldestSupported } from '../../src/actors/cluster/oldest-supported.ts';
import { gql, register } from '../support/graphql-client.ts';
import { tokenOf } from '../support/lived-in/log-in.ts';
import { password } from '../support/lived-in/people.ts';
import { appAt } from '../support/mastodon-app.ts';
import { startNatsServer } from '../support/nats-server.ts';
import { allowAppMutation, newApp, requestAsApp } from '../support/oauth-app.ts';
import { startTestPostgres } from '../support/postgres.ts';
import { releasedProgram } from '../support/released-version.ts';
import { newDatabaseUrl } from '../support/small-site.ts';
import { startSmtpServer } from '../support/smtp-server.ts';
import { runScripted, runStarling, startStarling } from '../support/starling-process.ts';
import { input } from '../support/system-client.ts';
import { tempDir } from '../support/temp-dir.ts';
import { chooseSettings, readSettings } from '../support/user-settings.ts';
import { eventually } from '../support/wait-for.ts';

// Follows "Upgrade an older cluster" in docs/running/upgrading.md with real releases. Version 0.5.0 is the newest that is refused, and
// 0.2.0 is the last that kept settings only in the database.

const versions = ['0.2.0', '0.3.0', '0.4.0', '0.5.0'] as const;
const patient = { timeout: 90_000, interval: 250 };
const partners = ['pam', 'pat', 'pia'];

/** Version 0.2.0 gives a word the same id in every filter, whereas this version makes the ids unique. */
const withoutKeywordIds = (data: object): unknown => JSON.parse(JSON.stringify(data), (_, value) => value?.keyword ?? value);

const isValid = async (url: string, code: string) => (await gql(url, `{ invitationValid(code: "${code}") }`)).invitationValid;
const signsUp = async (url: string, handle: string, invitation: string) =>
  (await gql(url, `mutation { register(${input({ handle, password, invitation })}) { token } }`)).register.token !== null;

async function readAccount(url: string, token: string): Promise<unknown> {
  const query = '{ email { address } about { joining } publicTimeline { edges { cursor node { id text author { handle } } } } }';
  return withoutKeywordIds({ ...(await gql(url, query, {}, token)), ...(await readSettings(url, token)) });
}

test.for(versions)(
  'a cluster of %s cannot be joined, and keeps its data when it is stopped and upgraded',
  { tags: 'costly' },
  async (version, { skip }) => {
    const released = await releasedProgram(version);
    if ('missing' in released) return skip(released.missing);
    const [nats, postgres, smtp] = await Promise.all([startNatsServer({ jetStream: true }), startTestPostgres(), startSmtpServer()]);
    onTestFinished(async () => void (await Promise.all([nats.remove(), postgres.stop(), smtp.stop()])));
    const { database, target } = await postgres.createDatabase();
    const env = {
      NATS_URL: nats.url,
      DATABASE_URL: `postgresql:///${target.database}?user=${target.user}&host=${encodeURIComponent(target.host)}`,
      STARLING_LOG: 'jetstream',
      STARLING_MAIL: smtp.settings.mail,
      STARLING_PUBLIC_URL: smtp.settings.publicUrl,
    };
    const dataDirectory = await tempDir('node');
    async function start(program?: string) {
      const node = await startStarling({ dataDirectory, env, program, args: ['--name', 'alpha'] });
      onTestFinished(() => node.kill());
      await eventually(async () => (await fetch(`${node.url}/readyz`)).ok, 'the read models are built', 60_000);
      return node;
    }
    const run = (...args: string[]) => runScripted([...args, '--data', dataDirectory]);
    const invite = async (): Promise<string> => JSON.parse((await run('invitation', 'create', '--uses', '2', '--json')).results).code;

    const old = await start(released.program);
    const ada = await register(old.url, 'ada', password);
    for (const handle of partners) await register(old.url, handle);
    await appAt(old.url, ada.token).post('statuses', { status: 'Before the upgrade' });
    await chooseSettings(old.url, ada.token, partners);
    await smtp.addConfirmedAddress(old.url, ada.token, 'ada@example.org');
    const app = await newApp(old.url);
    const { code } = (await gql(old.url, allowAppMutation, { query: app.query() }, ada.token)).allowApp;
    expect((await app.redeem({ code }, old.url)).status).toBe(200);
    await run('registration', 'invited');
    const [open, revoked] = [await invite(), await invite()];
    await run('invitation', 'end', revoked);
    expect(await signsUp(old.url, 'ben', open)).toBe(true);
    const account = await readAccount(old.url, ada.token);

    // Neither a node nor a job of this version joins, or changes anything.
    const connection = await connect({ servers: nats.url });
    onTestFinished(() => connection.close());
    const { streams } = await connection.jetstreamManager();
    const readStores = async () => ({
      // From 0.4.0 on, the old node saves snapshots by itself, a few seconds after its start.
      streams: (await streams.list().next()).map(({ config, state }) => [config, config.name.includes('snapshots') || state.last_seq]),
      columns: await database.query({
        text: 'select table_schema, table_name, column_name from information_schema.columns order by 1, 2, 3',
      }),
    });
    const before = await readStores();
    const outdated = `older than ${oldestSupported.release} is running on alpha`;
    const refusal = new RegExp(`${outdated} \\(pid ${old.pid}\\).*Stop all nodes, upgrade them, and start them again`);
    const attempts = [
      ['start', '--port', '0'],
      ['erase', '--grace', '0'],
    ];
    for (const attempt of await Promise.all(attempts.map(async (args) => runStarling([...args, '--data', await tempDir('new')], { env }))))
      expect(attempt).toEqual({ exitCode: 1, output: expect.stringMatching(refusal) });
    expect(await readStores()).toEqual(before);
    expect((await runStarling(['status'], { env })).output).toContain(outdated);

    // A node that was killed does not block the upgrade.
    await old.kill();
    const upgraded = await start();
    expect(await readAccount(upgraded.url, ada.token)).toEqual(account);
    await expect.poll(async () => (await run('status')).results, patient).not.toContain('not in the event log yet');
    expect(await readAccount(upgraded.url, ada.token)).toEqual(account);

    const late = await runStarling(['start', '--port', '0', '--data', await tempDir('late')], { env, ...released });
    expect(late).toEqual({ exitCode: 1, output: expect.stringMatching(/generation \d/) });
    const verified = await runStarling(['verify'], { env });
    expect(verified, verified.output).toMatchObject({ exitCode: 0 });

    // The settings are in the log now.
    await upgraded.stop();
    env.DATABASE_URL = await newDatabaseUrl(postgres);
    expect(await runStarling(['mark-restored'], { env })).toMatchObject({ exitCode: 0 });
    const { url } = await start();
    const token = await tokenOf(url, 'ada');
    await expect.poll(() => readAccount(url, token), patient).toEqual(account);
    expect([await signsUp(url, 'cyd', open), await isValid(url, open), await isValid(url, revoked)]).toEqual([true, false, false]);
    expect((await requestAsApp(url, 'POST /oauth/token', '', { grant_type: 'client_credentials', ...app.pair })).status).toBe(200);
  },
);
