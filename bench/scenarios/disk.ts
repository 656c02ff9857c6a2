import { execFile } from 'node:child_process';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { limitMemory } from '../../lab/memory-limit.ts';
import { live } from '../../src/network/model/sql/live-schema.ts';
import { createActivity, readPopulation } from '../disk/activity.ts';
import { startProjector, type Projector } from '../disk/projector.ts';
import { isInMemory, measureReadLatency } from '../disk/reads.ts';
import { spreadOf, type Result } from '../harness.ts';
import { comparisonResult } from '../measure/results.ts';
import { measureSides, type Schedule } from '../measure/sides.ts';
import { seedWithReactions, type SeedSize } from '../seeded-network.ts';
import { seedDirectory } from '../seeded-system.ts';
import { figure } from '../table.ts';
import type { Testbed } from '../testbed.ts';

export interface DiskSizes {
  readonly network: SeedSize;
  readonly limitMb: number;
  readonly eventsPerBatch: number;
  /** Each round is one batch, however long it takes. */
  readonly schedule: Schedule;
}

const scenario = 'disk';
const run = promisify(execFile);

/**
 * Compares the `network` projection on two copies of a database: one that fits in memory, and one whose server has far too little.
 *
 * The limit includes the page cache, and the pages read include the kernel's read-ahead. Every user is equally likely to act, which is the
 * worst case for a cache.
 */
export async function measureDisk(testbed: Testbed): Promise<readonly Result[]> {
  const { network, limitMb, eventsPerBatch, schedule } = testbed.sizes.disk;
  if (isInMemory(testbed.folder)) throw new Error('the temporary folder is in memory: set TMPDIR to one on a disk');
  const limit = limitMemory(limitMb * 2 ** 20);
  const [free, limited] = [join(testbed.folder, 'disk-free'), join(testbed.folder, 'disk-limited')];
  const projectors: Projector[] = [];
  try {
    const { tablesMb } = await seedDirectory(testbed, free, network, seedWithReactions(network));
    testbed.progress('disk: copying the database');
    // A cached page counts toward the limit of the process that brought it in, so the copy is made under the limit too.
    const [program, ...args] = limit.command(['cp', '-a', free, limited]);
    await run(program, args);
    await run('sync', ['--file-system', limited]);
    // The kernel may have dropped pages that nobody used while the database was seeded.
    await run('sh', ['-c', 'find "$0" -type f -exec cat {} + > /dev/null', free]);
    const inMemory = await startProjector(free);
    projectors.push(inMemory);
    const onDisk = await startProjector(limited, limit);
    projectors.push(onDisk);

    const [follows] = await onDisk.database.query<{ path: string }>({ text: `select pg_relation_filepath('${live}.follows') as path` });
    const latencyMs = measureReadLatency(join(limited, 'postgres', 'cluster', follows!.path));
    const population = await readPopulation(inMemory.database);
    const sideOf = (projector: Projector) => {
      const next = createActivity(population, testbed.texts);
      return projector.sideOf(() => next(eventsPerBatch));
    };
    testbed.progress('disk: applying events');
    const measured = await measureSides(schedule, { baseline: sideOf(inMemory), subject: sideOf(onDisk) });
    if (limit.read().oomKills > 0) throw new Error('the kernel killed a PostgreSQL process for exceeding the memory limit');
    return [
      comparisonResult(
        {
          scenario,
          title: `network projection with ${figure(tablesMb)} MB of tables in ${figure(limitMb)} MB of memory`,
          unit: 'events/s',
          baselineDescription: 'the same events without a memory limit',
          notes: ["the CPU time is PostgreSQL's"],
        },
        measured,
      ),
      {
        scenario,
        title: 'pages read from the disk per event',
        measured: spreadOf(measured.subject.samples.map(({ pagesRead, operations }) => pagesRead / operations)),
        unit: 'pages',
        notes: [],
      },
      { scenario, title: 'latency of a random read from the disk', measured: spreadOf([latencyMs.p50]), unit: 'ms', latencyMs, notes: [] },
    ];
  } finally {
    for (const projector of projectors) await projector.stop();
    for (const directory of [free, limited]) await rm(directory, { recursive: true, force: true });
    limit.remove();
  }
}
