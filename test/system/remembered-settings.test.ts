import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { freshData } from '../support/fresh-data.ts';
import { gql } from '../support/graphql-client.ts';
import { endOrphans, runStarling, startStarling } from '../support/starling-process.ts';
import { requestFrom } from '../support/stranger.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';
import { postImages, upload } from '../support/images.ts';
import { natsMissing, startNatsServer } from '../support/nats-server.ts';
import { startTestPostgres } from '../support/postgres.ts';
import { newDatabaseUrl } from '../support/small-site.ts';
import { signUp } from '../support/user-client.ts';

async function start(dataDirectory: string, ...args: string[]) {
  const node = await startStarling({ dataDirectory, args });
  onTestFinished(() => node.kill().then(() => endOrphans(dataDirectory)));
  return node;
}

test('worker processes tell strangers from local clients, and get the remembered settings after a crash', async () => {
  const data = await freshData('workers');
  const open = await start(data, '--cores', '4');
  const timeline = `${open.url}/api/v1/timelines/public`;
  expect([await requestFrom({}, timeline), await requestFrom({ localAddress: '127.0.0.2' }, timeline)]).toMatchObject([
    { status: 200 },
    { status: 401 },
  ]);
  await open.stop();

  await (await start(data, '--backend-only')).kill();
  const closed = await start(data, '--cores', '4');
  expect(await requestFrom({}, `${closed.url}/api/v1/timelines/public`)).toMatchObject({ status: 404 });
  await eventually(() => closed.output().includes('Remembered from an earlier start: STARLING_BACKEND_ONLY=true'), 'the banner names it');
});

test('a recovered copy continues the backup once it replaces its original', async () => {
  const [data, location, recovered] = [await freshData('original'), await tempDir('location'), join(await tempDir('copy'), 'data')];
  await (await start(data, '--backup-to', location)).stop();
  expect(await runStarling(['recover', data, recovered, '--until', 'end'])).toMatchObject({ exitCode: 0 });
  await start(recovered);
  await runStarling(['outbound', 'allow', '--data', recovered]);
  const status = async () => (await runStarling(['status', '--data', recovered])).output;
  await eventually(async () => (await status()).includes(`up to date, in ${location}`), 'the backup is up to date', 60_000);
});

test("a start without --operators lets nobody take an operator's handle", async () => {
  const data = await freshData('operators');
  await (await start(data, '--operators', 'boss')).stop();
  const { url } = await start(data);
  const mutation = 'mutation { register(input: { handle: "boss", password: "correct horse" }) { userErrors { code } } }';
  expect((await gql(url, mutation)).register.userErrors).toEqual([{ code: 'handle-taken' }]);
});

test('commands that open the stores themselves use the remembered media directory, and ask for the database', async () => {
  const postgres = await startTestPostgres({ own: true });
  onTestFinished(() => postgres.stop());
  const folder = await tempDir('commands');
  const at = (name: string) => join(folder, name);
  const [data, env] = [at('data'), { DATABASE_URL: await newDatabaseUrl(postgres) }];
  const node = await startStarling({ dataDirectory: data, env: { ...env, STARLING_MEDIA: at('store') } });
  onTestFinished(() => node.kill());
  const [{ token }] = await signUp(node.url, 'ada');
  await postImages(node.url, token!, [{ id: (await upload(node.url, token!)).id }]);
  await node.stop();

  const verify = ['verify', '--media', '--data', data];
  const recover = ['recover', data, at('recovered'), '--until', 'end'];
  const move = ['move', data, at('moved')];
  for (const command of [verify, recover, move, ['log', 'copy', data, at('copy')], ['log', 'repair', '--data', data]])
    expect((await runStarling(command)).output, command.join(' ')).toContain('DATABASE_URL is not set, but this site uses');
  const mistyped = await runStarling(recover, { env: { ...env, STARLING_MEDIA: at('typo') } });
  expect(mistyped).toMatchObject({ exitCode: 1, output: expect.stringContaining('the images of the source were not found') });

  for (const command of [verify, recover, move]) expect(await runStarling(command, { env })).toMatchObject({ exitCode: 0 });
  for (const copy of ['recovered', 'moved'])
    expect(await readdir(at(`${copy}/media/files`), { recursive: true })).toContainEqual(expect.stringMatching(/\.original/));
});

test.skipIf(natsMissing)('a node of a cluster that forgets its log is told the flags that it ran with', async () => {
  const [nats, postgres] = await Promise.all([startNatsServer({ jetStream: true }), startTestPostgres({ own: true })]);
  onTestFinished(async () => void (await Promise.all([nats.remove(), postgres.stop()])));
  const [data, env] = [await tempDir('node'), { NATS_URL: nats.url, DATABASE_URL: await newDatabaseUrl(postgres) }];
  await (await startStarling({ dataDirectory: data, env, args: ['--log', 'jetstream', '--space', 'club'] })).stop();
  const restart = async (settings: Record<string, string>) =>
    (await runStarling(['start', '--port', '0', '--data', data], { env: settings })).output;
  for (const settings of [{ ...env, STARLING_LOG: 'jetstream' }, env, {}])
    expect(await restart(settings)).toContain('belongs to a node that ran with --log jetstream --space club.');

  // Release 0.6.0 left no such file.
  await rm(join(data, 'external-log'));
  for (const settings of [{ ...env, STARLING_LOG: 'jetstream' }, env]) expect(await restart(settings)).toMatch(/cluster.*--space/);
});
