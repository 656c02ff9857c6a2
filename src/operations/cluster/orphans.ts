import { mkdir, readFile, readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Clock } from '../../platform/clock.ts';
import { readProcessIdentity, parseIdentity, isStillRunning } from '../../platform/disk/process-identity.ts';

const orphanPollMs = 20;

/** Records child processes in pid files, so that the next start can kill the orphans of a killed cluster. */
export interface PidFiles {
  record(name: string, pid: number): Promise<void>;
  /** Kills recorded processes that are still running, and returns their names. The caller must hold the directory lock. */
  killOrphans(): Promise<string[]>;
}

export async function openPidFiles(directory: string, clock: Clock): Promise<PidFiles> {
  await mkdir(directory, { recursive: true, mode: 0o700 });
  return {
    async record(name, pid) {
      await writeFile(join(directory, name), JSON.stringify(await readProcessIdentity(pid)) ?? '', { mode: 0o600 });
    },
    async killOrphans() {
      const killed: string[] = [];
      for (const name of await readdir(directory)) {
        const found = parseIdentity(await readFile(join(directory, name), 'utf8'));
        if (found !== undefined && (await isStillRunning(found))) {
          process.kill(found.pid, 'SIGKILL');
          while (await isStillRunning(found)) await clock.sleep(orphanPollMs);
          killed.push(name);
        }
        await rm(join(directory, name), { force: true });
      }
      return killed;
    },
  };
}
