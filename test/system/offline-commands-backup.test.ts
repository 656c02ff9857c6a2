import { cp, readdir, rename } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { waitForBackup } from '../support/continuous-backup.ts';
import { freshData } from '../support/fresh-data.ts';
import { s3Missing, startS3Server } from '../support/s3-server.ts';
import { endOrphans, runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { signUp } from '../support/user-client.ts';
import { readWholeLog } from '../support/whole-log.ts';

const lacks = 'lacks the latest changes';

async function createStoppedSite(location: string): Promise<string> {
  const dataDirectory = await freshData('offline');
  const node = await startStarling({ dataDirectory, env: { STARLING_BACKUP_TO: location } });
  onTestFinished(() => node.kill().then(() => endOrphans(dataDirectory)));
  const [ann] = await signUp(node.url, 'ann', 'cat');
  await ann.post('A regretted post');
  await waitForBackup(dataDirectory);
  await node.stop();
  return dataDirectory;
}

async function run(words: string, data: string, env = {}): Promise<string> {
  const { exitCode, output } = await runStarling([...words.split(' '), '--data', data], { env });
  expect(exitCode, output).toBe(0);
  return output;
}

async function restore(location: string) {
  const data = join(await tempDir('restored'), 'data');
  await run(`restore ${location}`, data);
  return readWholeLog(data);
}

test('commands on a stopped site update its continuous backup, but those on a copy never do', { timeout: 300_000 }, async () => {
  const location = join(await tempDir('location'), 'backup');
  const data = await createStoppedSite(location);
  const list = async () => (await readdir(location, { recursive: true })).toSorted();

  const [copy, before] = [join(await tempDir('copy'), 'data'), await list()];
  await cp(data, copy, { recursive: true });
  expect(await run('members-only on', copy, { STARLING_BACKUP_TO: location })).toContain('another copy');
  expect(await list()).toEqual(before);

  await rename(location, `${location}-away`);
  expect(await run('user suspend cat', data)).toContain(lacks);
  await rename(`${location}-away`, location);

  for (const words of ['user delete ann --yes', 'erase --grace 0', 'members-only on'])
    expect(await run(words, data)).not.toContain('Warning');
  const restored = await restore(location);
  expect(restored.commits.flatMap(({ events }) => events.map(({ type }) => type))).toEqual(
    expect.arrayContaining(['AccountSuspended', 'AccountDeleted', 'MembersOnlyEnabled']),
  );
  expect(JSON.stringify(restored.commits)).not.toContain('A regretted post');
  const [series] = await readdir(location);
  expect(await readdir(join(location, series!, 'full'))).toHaveLength(2);
});

test(
  "a command without the bucket's credentials does its work, and says that the backup lacks it",
  { timeout: 300_000 },
  async ({ skip }) => {
    skip(s3Missing !== undefined, s3Missing);
    const s3 = await startS3Server();
    onTestFinished(() => s3.remove());
    const location = await s3.createBucket();
    const data = await createStoppedSite(location);
    expect(await run('members-only on', data)).toMatch(/lacks the latest changes.*STARLING_BACKUP_TO/);
    expect(await run('members-only on', data, { STARLING_BACKUP_TO: location })).not.toContain('Warning');
    expect((await restore(location)).events('MembersOnlyEnabled')).toHaveLength(1);
  },
);
