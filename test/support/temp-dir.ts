import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';

export interface TempDir {
  readonly path: string;
  remove(): Promise<void>;
}

/** Creates a temporary directory that the caller must remove. Its name is short because socket paths are limited to 107 bytes. */
export async function createTempDir(name = 'test', parent = tmpdir()): Promise<TempDir> {
  const path = await mkdtemp(join(parent, `st-${name}-`));
  return { path, remove: () => rm(path, { recursive: true, force: true, maxRetries: 3 }) };
}

/** Creates a temporary directory that is removed when the current test ends. */
export async function tempDir(name?: string, parent?: string): Promise<string> {
  const directory = await createTempDir(name, parent);
  onTestFinished(() => directory.remove());
  return directory.path;
}
