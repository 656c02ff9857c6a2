import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { freshData } from '../support/fresh-data.ts';
import { gql } from '../support/graphql-client.ts';
import { endOrphans, runStarling, startStarling } from '../support/starling-process.ts';
import { requestFrom } from '../support/stranger.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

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
  const signUp = 'mutation { register(input: { handle: "boss", password: "correct horse" }) { userErrors { code } } }';
  expect((await gql(url, signUp)).register.userErrors).toEqual([{ code: 'handle-taken' }]);
});
