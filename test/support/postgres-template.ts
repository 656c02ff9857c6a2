import { execFile } from 'node:child_process';
import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { inject } from 'vitest';
import type { TestProject } from 'vitest/node';
import { findPostgresBinaries } from '../../src/projections/postgres/embedded/binaries.ts';
import { initializeCluster } from '../../src/projections/postgres/embedded/data-files.ts';
import { findPackagedPostgres, linkPackagedPostgres } from '../../src/projections/postgres/embedded/packaged-binaries.ts';
import { createTempDir, type TempDir } from './temp-dir.ts';

declare module 'vitest' {
  interface ProvidedContext {
    postgresTemplate: string;
  }
}

// initdb takes a second of CPU time and a copy takes a tenth of that, so one template is created per test run.
let folder: TempDir;

export async function setup(project: TestProject): Promise<void> {
  folder = await createTempDir('template');
  const template = join(folder.path, 'cluster');
  await initializeCluster(await findPostgresBinaries(process.env), template);
  // A killed server loses nothing without fsync, as long as the machine stays on.
  await appendFile(join(template, 'postgresql.conf'), 'fsync = off\nfull_page_writes = off\n');
  project.provide('postgresTemplate', template);
}

export const teardown = (): Promise<void> => folder.remove();

/** Initializes a cluster with the npm build of PostgreSQL, as on a machine that has no other version. */
export async function initializePackagedCluster(cluster: string): Promise<void> {
  await initializeCluster(await linkPackagedPostgres((await findPackagedPostgres())!), cluster);
}

/** Copies a freshly initialized cluster to `cluster`. */
export async function copyPostgresTemplate(cluster: string): Promise<void> {
  await promisify(execFile)('cp', ['-Rp', inject('postgresTemplate'), cluster]);
}
