import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { postgresFolder } from '../../src/platform/disk/data-directory.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { networkProjection } from '../../src/network/tables.ts';
import type { Database } from '../../src/projections/postgres/database.ts';
import { findEmbeddedPostgres } from '../../src/projections/postgres/embedded/server.ts';
import { openDatabase } from '../../src/projections/postgres/pg-database.ts';
import { cpuSecondsOf } from '../cpu.ts';
import { generateNetwork } from '../generated-network.ts';
import { startNode, startProgram, type Program } from '../program.ts';

const prepareMs = 6 * 3_600_000;

/** Generates a network and its read models, unless the folder already has them. Returns the data directory. */
export async function prepareNetwork(folder: string, people: number): Promise<string> {
  const prepared = join(folder, `network-${people}`);
  if (existsSync(prepared)) return prepared;
  const draft = `${prepared}.draft`;
  await rm(draft, { recursive: true, force: true });
  await generateNetwork(draft, people);
  await startProgram(['replay', '--data', draft], `${prepared}.log`).succeeds(prepareMs);
  // Otherwise autovacuum would do this in the first minutes of each run.
  const node = await startNode(draft, `${prepared}.log`, ['--timeline-memory', '0']);
  await withDatabase(draft, async (database) => {
    await database.query({ text: 'set statement_timeout = 0' });
    await database.query({ text: 'vacuum analyze' });
  }).finally(node.stop);
  await rename(draft, prepared);
  return prepared;
}

/** Also flushes the copy to disk, so that writeback does not affect the measurement. */
export async function copyNetwork(prepared: string, data: string): Promise<void> {
  await promisify(execFile)('cp', ['-Rp', prepared, data]);
  await promisify(execFile)('sync', ['-f', data]);
}

/** Waits up to a minute for the node to go idle. A node reports ready long before it has loaded its timelines. */
export async function untilIdle({ pid }: Program): Promise<void> {
  for (let seconds = 0; seconds < 60; seconds++) {
    const before = cpuSecondsOf(pid);
    await sleep(1_000);
    if (cpuSecondsOf(pid) - before < 0.1) return;
  }
}

/**
 * Waits until the rows of deleted accounts have been removed.
 * @throws after `ms`.
 */
export function untilCleanedUp(data: string, ms: number): Promise<void> {
  const signal = AbortSignal.timeout(Math.round(ms));
  return withDatabase(data, async (database) => {
    while (await networkProjection.cleanUp!.isNeeded(database, networkProjection.schema)) await sleep(500, undefined, { signal });
  });
}

async function withDatabase(data: string, work: (database: Database) => Promise<void>): Promise<void> {
  const target = await findEmbeddedPostgres(join(data, postgresFolder));
  const database = await openDatabase(target!, { logger: silentLogger, poolSize: 1, responseTimeoutMs: prepareMs });
  await work(database).finally(() => database.close());
}
