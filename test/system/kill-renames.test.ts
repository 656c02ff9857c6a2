import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createCustomer, lookUp, renameAsProduct } from '../network/identity/handles/site.ts';
import { serverKey } from '../support/server-api.ts';
import { endOrphans, runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { readWholeLog } from '../support/whole-log.ts';

const userCount = 30;

test('a rename that kill -9 interrupts between its two steps is completed by the same command', async ({ onTestFinished }) => {
  const dataDirectory = join(await tempDir('renames'), 'data');
  const start = () => startStarling({ dataDirectory, env: { STARLING_SERVER_KEYS: serverKey } });
  let starling = await start();
  onTestFinished(async () => {
    await starling.kill();
    await endOrphans(dataDirectory);
  });
  const ids: string[] = [];
  while (ids.length < userCount) ids.push(await createCustomer(starling.url, `user${ids.length}`));

  // Whether a kill falls between the two steps depends on timing, so this repeats until one has.
  for (let round = 0, halfDone = 0; halfDone === 0; round += 1) {
    expect(round, 'rounds without a half-done rename').toBeLessThan(12);
    const nameOf = (at: number) => `name${round}.${at}`;
    const send = (at: number) => renameAsProduct(starling.url, `user${at}`, nameOf(at), { commandId: nameOf(at) });
    let answered = 0;
    const enough = Promise.withResolvers<void>();
    // Each user starts when another has been answered, so that some are at each step.
    const lanes = Array.from({ length: 10 }, async (_, lane) => {
      const acknowledged: number[] = [];
      for (let at = lane; at < userCount; at += 10) {
        if ((await send(at).catch(() => undefined)) !== `@${nameOf(at)}`) break;
        acknowledged.push(at);
        if (++answered === 6 + round) enough.resolve();
      }
      return acknowledged;
    });
    await enough.promise;
    await starling.kill();
    const acknowledged = (await Promise.all(lanes)).flat();
    await endOrphans(dataDirectory);
    const events = (await readWholeLog(dataDirectory)).commits.flatMap((commit) => commit.events);
    const count = (type: string) => events.filter((event) => event.type === type).length;
    halfDone = count('HandleClaimed') - count('HandleChanged');

    starling = await start();
    for (const at of acknowledged) expect(await lookUp(starling.url, nameOf(at))).toBe(ids[at]);
    expect(await Promise.all(ids.map((_, at) => send(at)))).toEqual(ids.map((_, at) => `@${nameOf(at)}`));
  }
  expect(await runStarling(['verify', '--data', dataDirectory])).toMatchObject({ exitCode: 0 });
});
