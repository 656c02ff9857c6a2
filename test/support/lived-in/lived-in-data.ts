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
import { createFreshData } from '../fresh-data.ts';
import { tempDir } from '../temp-dir.ts';
import { eventually } from '../wait-for.ts';
import { createLivedInLog } from './lived-in-log.ts';

/** Creates a data directory with a month of activity by the users in `people.ts`. It is removed when the test ends. */
export async function livedInData(name: string): Promise<string> {
  return createLivedInData(join(await tempDir(name), 'data'));
}

/** Like `livedInData`, but at `path`, which the caller must remove. */
export async function createLivedInData(path: string): Promise<string> {
  await promisify(execFile)('cp', ['-Rp', await template(), path]);
  return path;
}

/** The first test that needs the template builds it for all processes of the test run. Copying it then takes about 200 ms. */
async function template(): Promise<string> {
  const path = `${inject('postgresTemplate')}-lived-in`;
  const staging = `${path}.making`;
  const isBuilder = await mkdir(staging).then(
    () => true,
    () => false,
  );
  if (!isBuilder) await eventually(() => existsSync(path), 'the lived-in data directory has been created', 60_000);
  else if (!existsSync(path)) {
    try {
      await fill(await createFreshData(join(staging, 'data')));
      await rename(join(staging, 'data'), path);
    } catch (error) {
      await rm(staging, { recursive: true });
      throw error;
    }
  }
  return path;
}

async function fill(data: string): Promise<void> {
  const log = await createLivedInLog();
  const ports = { clock: systemClock, random: systemRandom, logger: silentLogger };
  const target = await openCopyTarget({ engine: 'lmdb', directory: data }, log, ports);
  await copyLog(log, target, { signal: new AbortController().signal, report: () => undefined });
  await target.close();
  // Start a node once to build the read models.
  const config = readConfig({ data, port: '0' }, {}, false);
  const { node, stop } = await runNode(config, config.roles, silentLogger);
  const { position } = (await node.log.tail())!;
  await node.readSide!.caughtUp.waitFor(['network', 'statistics', 'search'], position, 60_000);
  await stop();
}
