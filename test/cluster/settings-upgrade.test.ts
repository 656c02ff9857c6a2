import { expect, onTestFinished, test } from 'vitest';
import { gql, register } from '../support/graphql-client.ts';
import { appAt } from '../support/mastodon-app.ts';
import { startNatsServer } from '../support/nats-server.ts';
import { startTestPostgres } from '../support/postgres.ts';
import { releasedProgram } from '../support/released-version.ts';
import { newDatabaseUrl } from '../support/small-site.ts';
import { runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';
import { readWholeLog } from '../support/whole-log.ts';
import { tokenOf } from '../support/lived-in/log-in.ts';
import { password } from '../support/lived-in/people.ts';
import { chooseSettings, readSettings } from '../support/user-settings.ts';

const patient = { timeout: 90_000, interval: 1_000 };

/** The last release gives a word the same id in every filter, whereas this version makes the ids unique. */
const withoutKeywordIds = (settings: object): unknown => JSON.parse(JSON.stringify(settings), (_, value) => value?.keyword ?? value);

test('nodes of two versions share their settings, which become events after the upgrade', async ({ skip }) => {
  const released = await releasedProgram('last');
  if ('missing' in released) return skip(released.missing);
  const [nats, postgres, copy] = await Promise.all([startNatsServer({ jetStream: true }), startTestPostgres(), tempDir('copy')]);
  onTestFinished(async () => void (await Promise.all([nats.remove(), postgres.stop()])));
  const env = { NATS_URL: nats.url, DATABASE_URL: await newDatabaseUrl(postgres), STARLING_LOG: 'jetstream' };
  async function start(program?: string) {
    const dataDirectory = await tempDir('node');
    const node = await startStarling({ dataDirectory, env, program });
    onTestFinished(async () => void (await node.stop()));
    return { ...node, dataDirectory };
  }
  async function recorded() {
    await runStarling(['log', 'copy', 'jetstream:starling', copy, '--log-only'], { env });
    const events = (await readWholeLog(copy)).commits.flatMap((commit) => commit.events);
    return events.filter(({ type }) => type === 'RegistrationModeChanged' || type === 'DefaultVisibilityChosen');
  }

  const old = await start(released.program);
  const { token } = await register(old.url, 'ada');
  const current = await start();
  await eventually(async () => (await gql(current.url, '{ user(handle: "ada") { id } }')).user, 'the new read model is built');
  const partners = ['pam', 'pat', 'pia'];
  for (const handle of partners) await register(old.url, handle);
  const chosen = new Map<string, unknown>();
  for (const [handle, writer, reader] of [
    ['ben', old, current],
    ['cyd', current, old],
  ] as const) {
    const user = await register(writer.url, handle, password);
    await chooseSettings(writer.url, user.token, partners);
    const written = withoutKeywordIds(await readSettings(writer.url, user.token));
    await expect.poll(() => readSettings(reader.url, user.token).then(withoutKeywordIds), patient).toEqual(written);
    chosen.set(handle, await readSettings(current.url, user.token));
  }
  for (const [writer, reader, mode, privacy] of [
    [current, old, 'closed', 'private'],
    [old, current, 'invited', 'unlisted'],
  ] as const) {
    await runStarling(['registration', mode, '--data', writer.dataDirectory]);
    await appAt(writer.url, token).patch('accounts/update_credentials', { source: { privacy } });
    expect((await gql(reader.url, '{ about { joining } }')).about.joining).toBe(mode.toUpperCase());
    await expect(register(reader.url, 'stranger')).rejects.toThrow(/registration-closed|invitation/);
    expect(await appAt(reader.url, token).post('statuses', { status: mode })).toMatchObject({ visibility: privacy });
  }
  expect(await recorded()).toEqual([]);

  const status = async () => (await runStarling(['status', '--data', current.dataDirectory])).output;
  expect(await status()).toContain('some settings are not');

  await old.stop();
  await expect.poll(recorded, patient).toEqual(
    expect.arrayContaining([
      { type: 'RegistrationModeChanged', mode: 'INVITED' },
      { type: 'DefaultVisibilityChosen', visibility: 'unlisted', whileLocked: false },
    ]),
  );
  await expect.poll(status, patient).not.toContain('some settings are not');

  await current.stop();
  env.DATABASE_URL = await newDatabaseUrl(postgres);
  const { url } = await start();
  await eventually(async () => (await fetch(`${url}/readyz`)).ok, 'the read models are rebuilt', 60_000);
  for (const [handle, settings] of chosen) {
    const newToken = await tokenOf(url, handle);
    await expect.poll(() => readSettings(url, newToken), patient).toEqual(settings);
  }
}, 240_000);
