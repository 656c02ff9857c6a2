import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createCustomer, lookUp, renameAsProduct } from '../network/identity/handles/site.ts';
import { serverKey } from '../support/server-api.ts';
import { endOrphans, runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { readWholeLog } from '../support/whole-log.ts';

const userCount = 30;
const laneCount = 10;
/** By then, some renames have been acknowledged, and others have not begun. */
const killer = new URL(`../support/kill-at-command.js?type=ChangeHandle&count=${laneCount + 5}`, import.meta.url);

test('a rename that kill -9 interrupts between its two steps is completed by the same command', async ({ onTestFinished }) => {
  const dataDirectory = join(await tempDir('renames'), 'data');
  const start = (env = {}) => startStarling({ dataDirectory, env: { STARLING_SERVER_KEYS: serverKey, ...env } });
  let starling = await start({ NODE_OPTIONS: `--import ${killer.href}`, STARLING_CORES: '2' });
  onTestFinished(async () => {
    await starling.kill();
    await endOrphans(dataDirectory);
  });
  const ids: string[] = [];
  while (ids.length < userCount) ids.push(await createCustomer(starling.url, `user${ids.length}`));

  const send = (at: number) => renameAsProduct(starling.url, `user${at}`, `name${at}`, { commandId: `name${at}` });
  const lanes = Array.from({ length: laneCount }, async (_, lane) => {
    const acknowledged: number[] = [];
    for (let at = lane; at < userCount; at += laneCount) {
      if ((await send(at).catch(() => undefined)) !== `@name${at}`) break;
      acknowledged.push(at);
    }
    return acknowledged;
  });
  const acknowledged = (await Promise.all(lanes)).flat();
  expect(acknowledged).not.toEqual([]);
  expect(await starling.ended).toBe('SIGKILL');
  await endOrphans(dataDirectory);
  const log = await readWholeLog(dataDirectory);
  expect(log.events('HandleClaimed').length).toBeGreaterThan(log.events('HandleChanged').length);

  starling = await start();
  for (const at of acknowledged) expect(await lookUp(starling.url, `name${at}`)).toBe(ids[at]);
  expect(await Promise.all(ids.map((_, at) => send(at)))).toEqual(ids.map((_, at) => `@name${at}`));
  expect(await runStarling(['verify', '--data', dataDirectory])).toMatchObject({ exitCode: 0 });
});
