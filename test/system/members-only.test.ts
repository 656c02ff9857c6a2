import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { freshData } from '../support/fresh-data.ts';
import { register } from '../support/graphql-client.ts';
import { endOrphans, runStarling, startStarling } from '../support/starling-process.ts';

/** Concurrent requests use separate connections, which reach all gateway processes. */
async function visitorStatuses(url: string): Promise<number[]> {
  const responses = await Promise.all(Array.from({ length: 12 }, () => fetch(`${url}/rest/user?user_id=ada`, { method: 'HEAD' })));
  return [...new Set(responses.map(({ status }) => status))];
}

test('a site stays members-only in every process, after a crash and the loss of its database', async () => {
  const dataDirectory = await freshData('members-only');
  const start = () => startStarling({ dataDirectory, args: ['--cores', '4'] });
  let starling = await start();
  onTestFinished(async () => void (await starling.stop()));
  await register(starling.url, 'ada');
  await expect.poll(() => visitorStatuses(starling.url)).toEqual([200]);
  expect(await runStarling(['members-only', 'on', '--data', dataDirectory])).toMatchObject({ exitCode: 0 });
  await expect.poll(() => visitorStatuses(starling.url)).toEqual([401]);

  await starling.kill();
  await endOrphans(dataDirectory);
  await rm(join(dataDirectory, 'postgres'), { recursive: true });
  starling = await start();
  expect(await visitorStatuses(starling.url)).toEqual([401]);
});
