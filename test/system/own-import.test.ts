import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { silentLogger } from '../../src/platform/logger.ts';
import { openDatabase } from '../../src/projections/postgres/pg-database.ts';
import { tweet, twitterFile, zipped } from '../support/archives.ts';
import { gql, register } from '../support/graphql-client.ts';
import { importClient } from '../support/import-client.ts';
import { endOrphans, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

const count = 1_000;

test("after kill -9, a member's import is reported as interrupted, leaves no file, and continues without duplicates", async () => {
  const dataDirectory = await tempDir('own-import');
  let node = await startStarling({ dataDirectory });
  onTestFinished(async () => {
    await node.stop();
    await endOrphans(dataDirectory);
  });
  const { token } = await register(node.url, 'ada');
  const postCount = async (): Promise<number> => (await gql(node.url, '{ viewer { postCount } }', {}, token)).viewer.postCount;
  const file = await zipped({ 'data/tweets.js': twitterFile(...Array.from({ length: count }, (_, at) => tweet(at + 1, `Tweet ${at}`))) });
  await importClient(node.url, token).upload(file);
  await eventually(postCount, 'the first posts are imported', 30_000);
  await node.kill();
  await eventually(async () => (await readdir(join(dataDirectory, 'media/incoming'))).length === 0, 'the archive is removed');

  node = await startStarling({ dataDirectory, args: ['--cores', '4'] });
  const database = await openDatabase(
    { host: join(dataDirectory, 'postgres/socket'), user: 'starling', database: 'postgres' },
    { logger: silentLogger },
  );
  await database.query({ text: `update starling.imports set lease_ends = lease_ends - interval '1 minute'` });
  await database.close();
  const imports = importClient(node.url, token);
  expect(await imports.latest()).toMatchObject({ state: 'failed', failure: { code: 'interrupted' } });
  const { imported, skipped } = await imports.run(file);
  expect(imported.posts + skipped.existing).toBe(count);
  await expect.poll(postCount).toBe(count);
});
