import { join } from 'node:path';
import type { MemoryLimit } from '../../lab/memory-limit.ts';
import { withoutTimeouts, type Database } from '../../src/projections/postgres/database.ts';
import type { RecordedCommit } from '../../src/events/event-log.ts';
import { built } from '../built.ts';
import { cpuSecondsOf } from '../cpu.ts';
import type { Side, Work } from '../measure/sides.ts';
import { startPostgres } from '../postgres.ts';
import { descendantsOf } from '../processes.ts';
import { pagesReadBy } from './reads.ts';

export interface DiskWork extends Work {
  readonly pagesRead: number;
}

export interface Projector {
  readonly database: Database;
  /** Each round applies one batch, as a runner that is behind the log does. */
  sideOf(nextBatch: () => readonly RecordedCommit[]): Side<DiskWork>;
  stop(): Promise<void>;
}

/** Starts the PostgreSQL of a data directory, with a writer for its `network` read model. */
export async function startProjector(directory: string, limit?: MemoryLimit): Promise<Projector> {
  const { openDatabase } = await built('dist/projections/postgres/pg-database.js');
  const { applyCommits } = await built('dist/projections/runner/apply.js');
  const { findCheckpoint } = await built('dist/projections/runner/checkpoints.js');
  const { networkProjection } = await built('dist/network/tables.js');
  const { silentLogger } = await built('dist/platform/logger.js');
  const postgres = await startPostgres(join(directory, 'postgres'));
  const pid = postgres.pid()!;
  // Buffers count from their first use, and the server has not used any yet.
  limit?.add(pid);
  for (const child of descendantsOf(pid)) limit?.add(child.pid);
  const database = withoutTimeouts(await openDatabase(postgres.connection, { logger: silentLogger }));
  const { epoch, place } = (await findCheckpoint(database, networkProjection.schema))!;
  const writer = { schema: networkProjection.schema, epoch, place };
  return {
    database,
    sideOf: (nextBatch) => ({
      server: { cpuSeconds: () => cpuSecondsOf(pid) },
      async run() {
        const [commits, pagesBefore, startedAt] = [nextBatch(), pagesReadBy(pid), performance.now()];
        await applyCommits(database, networkProjection, writer, commits);
        return { operations: commits.length, seconds: (performance.now() - startedAt) / 1_000, pagesRead: pagesReadBy(pid) - pagesBefore };
      },
    }),
    async stop() {
      await database.close();
      await postgres.stop();
    },
  };
}
