import { execFileSync } from 'node:child_process';
import { mkdir, open } from 'node:fs/promises';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { tempDir } from './temp-dir.ts';

/** Mounts a tmpfs until the test ends. */
export async function mountDisk(options: string): Promise<string> {
  const disk = join(await tempDir('disk'), 'disk');
  await mkdir(disk);
  execFileSync('mount', ['-t', 'tmpfs', '-o', options, 'starling-test', disk]);
  onTestFinished(() => void execFileSync('umount', ['--lazy', disk]));
  return disk;
}

/** Writes until the file system is full. */
export async function fill(path: string): Promise<void> {
  const file = await open(path, 'w');
  try {
    for (const bytes of [1_048_576, 4_096, 1]) {
      const block = Buffer.alloc(bytes, 1);
      const full = async () => {
        await file.write(block);
        return false;
      };
      for (let isDone = false; !isDone;)
        isDone = await full().catch((cause: NodeJS.ErrnoException) => cause.code === 'ENOSPC' || Promise.reject(cause));
    }
  } finally {
    await file.close();
  }
}

export function canMount(): boolean {
  try {
    execFileSync('unshare', ['--mount', 'mount', '-t', 'tmpfs', 'tmpfs', '/tmp'], { stdio: 'ignore', timeout: 10_000 });
    return process.getuid?.() === 0;
  } catch {
    return false;
  }
}
