import { expect, onTestFinished, test } from 'vitest';
import { writeCachedMode } from '../../src/network/identity/registration/mode-cache.ts';
import { register } from '../support/graphql-client.ts';
import { startTestPostgres } from '../support/postgres.ts';
import { releasedProgram } from '../support/released-version.ts';
import { startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';

test('a gateway of the previous release rejects sign-ups in every mode except open', async ({ skip }) => {
  const released = await releasedProgram('second');
  if ('missing' in released) return skip(released.missing);
  const postgres = await startTestPostgres();
  onTestFinished(() => postgres.stop());
  const { database, target } = await postgres.createDatabase();
  const env = { DATABASE_URL: `postgresql:///${target.database}?user=${target.user}&host=${encodeURIComponent(target.host)}` };
  const starling = await startStarling({ ...released, env, dataDirectory: await tempDir('released') });
  onTestFinished(async () => void (await starling.stop()));
  for (const mode of ['INVITED', 'APPROVAL', 'CLOSED'] as const) {
    await writeCachedMode(database, mode);
    await expect(register(starling.url, 'stranger'), mode).rejects.toThrow('registration-closed');
  }
  await writeCachedMode(database, 'OPEN');
  await register(starling.url, 'stranger');
});
