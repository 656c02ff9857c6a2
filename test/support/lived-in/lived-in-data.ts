import { join } from 'node:path';
import { copyLog } from '../../../src/operations/log-copy/copy-log.ts';
import { openCopyTarget } from '../../../src/operations/log-copy/log-address.ts';
import { systemClock } from '../../../src/platform/clock.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { systemRandom } from '../../../src/platform/random.ts';
import { dataTemplate } from '../data-template.ts';
import { tempDir } from '../temp-dir.ts';
import { createLivedInLog } from './lived-in-log.ts';

/** Creates a data directory with a month of activity by the users in `people.ts`. It is removed when the test ends. */
export async function livedInData(name: string): Promise<string> {
  return createLivedInData(join(await tempDir(name), 'data'));
}

/** Like `livedInData`, but at `path`, which the caller must remove. */
export const createLivedInData = dataTemplate('lived-in', async (data) => {
  const log = await createLivedInLog();
  const ports = { clock: systemClock, random: systemRandom, logger: silentLogger };
  const target = await openCopyTarget({ engine: 'lmdb', directory: data }, log, ports);
  await copyLog(log, target, { signal: new AbortController().signal, report: () => undefined });
  await target.close();
});
