import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { inject } from 'vitest';
import { copyLog } from '../../../src/operations/log-copy/copy-log.ts';
import { openCopyTarget } from '../../../src/operations/log-copy/log-address.ts';
import { runNode } from '../../../src/operations/run-node.ts';
import { systemClock } from '../../../src/platform/clock.ts';
import { readConfig } from '../../../src/config/config.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { systemRandom } from '../../../src/platform/random.ts';
import { makeFreshData } from '../fresh-data.ts';
import { tempDir } from '../temp-dir.ts';
import { eventually } from '../wait-for.ts';
import { createLivedInLog } from './lived-in-log.ts';

/** A data directory in which the people of `people.ts` have lived for a month, ready to start. Goes when the running test ends. */
export async function livedInData(name: string): Promise<string> {
  return makeLivedInData(join(await tempDir(name), 'data'));
}

/** The same at `path`; whoever makes it removes it. */
export async function makeLivedInData(path: string): Promise<string> {
  await promisify(execFile)('cp', ['-Rp', await template(), path]);
  return path;
}

/** The first test that wants one makes it, for all processes of this run. The others copy it, which takes a fifth of a second. */
async function template(): Promise<string> {
  const made = `${inject('postgresTemplate')}-lived-in`;
  const making = `${made}.making`;
  const isMine = await mkdir(making).then(
    () => true,
    () => false,
  );
  if (!isMine) await eventually(() => existsSync(made), 'the lived-in data directory is made', 60_000);
  else if (!existsSync(made)) {
    try {
      await fill(await makeFreshData(join(making, 'data')));
      await rename(join(making, 'data'), made);
    } catch (error) {
      await rm(making, { recursive: true });
      throw error;
    }
  }
  return made;
}

async function fill(data: string): Promise<void> {
  const log = await createLivedInLog();
  const ports = { clock: systemClock, random: systemRandom, logger: silentLogger };
  const target = await openCopyTarget({ engine: 'lmdb', directory: data }, log, ports);
  await copyLog(log, target, { signal: new AbortController().signal, report: () => undefined });
  await target.close();
  // The read models are made by a start, as everywhere.
  const config = readConfig({ data, port: '0' }, {}, false);
  const { node, stop } = await runNode(config, config.roles, silentLogger);
  const { position } = (await node.log.tail())!;
  await node.readSide!.caughtUp.waitFor(['network', 'statistics'], position, 60_000);
  await stop();
}
