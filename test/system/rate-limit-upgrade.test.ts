import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { freshData } from '../support/fresh-data.ts';
import { gqlResponse, register } from '../support/graphql-client.ts';
import { tokenOf } from '../support/lived-in/log-in.ts';
import { password } from '../support/lived-in/people.ts';
import { tempDir } from '../support/temp-dir.ts';
import { startWholeSystem, type WholeSystem } from '../support/whole-system.ts';
import { loseDatabase } from '../support/user-settings.ts';
import { describeUnrecordedRows } from '../../src/network/unrecorded-rows.ts';

const pathOf = (path: string) => fileURLToPath(new URL(path, import.meta.url));
const starling = async (...words: string[]) =>
  (await promisify(execFile)(process.execPath, [pathOf('../../bin/starling.js'), ...words])).stdout;

async function restore(backup: string): Promise<string> {
  const data = join(await tempDir('rates'), 'data');
  await starling('restore', backup, '--data', data);
  return data;
}

async function withSystem<Result>(
  settings: { data: string; rates?: string },
  use: (system: WholeSystem) => Promise<Result>,
): Promise<Result> {
  const system = await startWholeSystem({ ...settings, publicUrl: 'https://starling.example' });
  try {
    await system.caughtUp();
    await expect.poll(() => describeUnrecordedRows(system.services.database), { timeout: 30_000 }).toEqual([]);
    return await use(system);
  } finally {
    await system.stop();
  }
}

/** Mentions one stranger more often than any account may by default. */
async function isLimited({ urls: [url] }: WholeSystem, handle: string): Promise<boolean> {
  const token = await tokenOf(url, handle);
  const mention = () => gqlResponse(url, 'mutation { createPost(input: { text: "@stranger" }) { position } }', {}, token);
  const responses = await Promise.all(Array.from({ length: 31 }, mention));
  return responses.some(({ errors }) => errors[0]?.extensions?.code === 'RATE_LIMITED');
}

test('the exemption from an earlier upgrade lasts through a backup and the loss of the database, until --rates is set', async () => {
  const upgraded = await freshData('rates-upgraded');
  await withSystem({ data: upgraded }, async ({ urls, services }) => {
    await register(urls[0], 'ada', password);
    const text = 'update starling.rate_limit_upgrade set exempt_before = $1, in_log = false';
    await services.database.query({ text, values: [Date.now() + 1] });
  });
  const backup = join(await tempDir('rates-backup'), 'backup.tar.gz');
  await withSystem({ data: upgraded }, async (system) => {
    for (const handle of ['newcomer', 'bot']) await register(system.urls[0], handle, password);
    expect([await isLimited(system, 'ada'), await isLimited(system, 'newcomer')]).toEqual([false, true]);
    await starling('user', 'exempt', 'bot', '--data', upgraded);
    expect(await starling('status', '--data', upgraded)).toMatch(/Exempt from rate limits.*bot.*accounts created before.*--rates/s);
    await starling('backup', backup, '--data', upgraded);
  });
  const data = await restore(backup);
  const whoIsLimited = (system: WholeSystem) => Promise.all(['ada', 'newcomer', 'bot'].map((handle) => isLimited(system, handle)));
  expect(await withSystem({ data }, whoIsLimited)).toEqual([false, true, false]);
  await loseDatabase(data);
  expect(await withSystem({ data }, whoIsLimited)).toEqual([false, true, false]);
  expect(await withSystem({ data, rates: 'on' }, whoIsLimited)).toEqual([true, true, false]);
  await loseDatabase(data);
  expect(await withSystem({ data }, whoIsLimited)).toEqual([true, true, false]);
});
