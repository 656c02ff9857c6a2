import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { inject } from 'vitest';
import { readConfig } from '../../src/config/config.ts';
import { isDeletionInProgress } from '../../src/network/feeds/timelines/hydration/queries.ts';
import { runNode } from '../../src/operations/run-node.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { createFreshData } from './fresh-data.ts';
import { eventually } from './wait-for.ts';

/**
 * Returns a function that copies a data directory to `path`. A node has already created its tables and built its read models, from the log
 * that `fill` wrote. The first test that needs the template builds it for all processes of the test run.
 */
export function dataTemplate(name: string, fill?: (data: string) => Promise<void>): (path: string) => Promise<string> {
  return async (path) => {
    const template = `${inject('postgresTemplate')}-${name}`;
    const staging = `${template}.making`;
    await eventually(async () => existsSync(template) || claim(staging), `the template "${name}" is ready`, 120_000);
    if (!existsSync(template)) {
      try {
        const data = await createFreshData(join(staging, 'data'));
        await fill?.(data);
        await startOnce(data);
        await rename(data, template);
      } catch (error) {
        await rm(staging, { recursive: true });
        throw error;
      }
    }
    await promisify(execFile)('cp', ['-Rp', template, path]);
    return path;
  };
}

function claim(folder: string): Promise<boolean> {
  return mkdir(folder).then(
    () => true,
    () => false,
  );
}

async function startOnce(data: string): Promise<void> {
  const config = readConfig({ data, port: '0', internetAccess: 'none' }, {}, false);
  const { node, runOperation, stop } = await runNode(config, config.roles, silentLogger);
  try {
    const { caughtUp, projections, database } = node.readSide!;
    // Tests also send requests through proxies and to public URLs, which a new site would refuse.
    await runOperation(
      { job: 'registration', arguments: { open: true } },
      { signal: new AbortController().signal, report: () => undefined },
    );
    const names = projections.map(({ name }) => name);
    if (!(await caughtUp.waitFor(names, (await node.log.tail())!.position, 60_000))) throw new Error('the read models were not built');
    // Otherwise counts would still change during the first moments of a test.
    await eventually(async () => !(await isDeletionInProgress(database)), 'the rows of deleted accounts are gone', 60_000);
    // A site uses neither, and they are a third of the files that every test would copy and remove.
    for (const name of ['template0', 'template1'])
      for (const text of [`alter database ${name} is_template false`, `drop database ${name}`]) await database.query({ text });
  } finally {
    await stop();
  }
}
