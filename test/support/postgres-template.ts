import { execFile } from 'node:child_process';
import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { inject } from 'vitest';
import type { TestProject } from 'vitest/node';
import { findPostgresBinaries } from '../../src/projections/postgres/embedded/binaries.ts';
import { initializeCluster } from '../../src/projections/postgres/embedded/data-files.ts';
import { findPackagedPostgres, linkPackagedPostgres } from '../../src/projections/postgres/embedded/packaged-binaries.ts';
import { makeTempDir } from './temp-dir.ts';
import type { TempDir } from './temp-dir.ts';

declare module 'vitest' {
  interface ProvidedContext {
    postgresTemplate: string;
  }
}

// To make the files of a PostgreSQL takes a second of computing, to copy them a tenth of that: they are made once for a run of the tests.
let folder: TempDir;

export async function setup(project: TestProject): Promise<void> {
  folder = await makeTempDir('template');
  const template = join(folder.path, 'cluster');
  await initializeCluster(await findPostgresBinaries(process.env), template);
  // A killed server loses nothing without fsync, as long as the machine stays on.
  await appendFile(join(template, 'postgresql.conf'), 'fsync = off\nfull_page_writes = off\n');
  project.provide('postgresTemplate', template);
}

export const teardown = (): Promise<void> => folder.remove();

/** Files as they are on machines with no other PostgreSQL than the one that came with npm. */
export async function makePackagedFiles(cluster: string): Promise<void> {
  await initializeCluster(await linkPackagedPostgres((await findPackagedPostgres())!), cluster);
}

/** Makes `cluster` the files of a PostgreSQL that never ran. */
export async function copyPostgresTemplate(cluster: string): Promise<void> {
  await promisify(execFile)('cp', ['-Rp', inject('postgresTemplate'), cluster]);
}
