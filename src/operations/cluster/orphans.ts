import { mkdir, readFile, readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Clock } from '../../platform/clock.ts';
import { identityOf, parseIdentity, isStillRunning } from '../../platform/disk/process-identity.ts';

/** Pause between two checks whether a killed process has ended. */
const orphanPollMs = 20;

/** Keeps the started processes in files. When the cluster is killed, the next start ends those that it left. */
export interface StartedProcesses {
  note(name: string, pid: number): Promise<void>;
  /** Kills those that still run. The caller has the lock of the directory, so nobody needs them. Returns their names. */
  endOrphans(): Promise<string[]>;
}

export async function openStartedProcesses(directory: string, clock: Clock): Promise<StartedProcesses> {
  await mkdir(directory, { recursive: true, mode: 0o700 });
  return {
    async note(name, pid) {
      await writeFile(join(directory, name), JSON.stringify(await identityOf(pid)) ?? '', { mode: 0o600 });
    },
    async endOrphans() {
      const ended: string[] = [];
      for (const name of await readdir(directory)) {
        const found = parseIdentity(await readFile(join(directory, name), 'utf8'));
        if (found !== undefined && (await isStillRunning(found))) {
          process.kill(found.pid, 'SIGKILL');
          while (await isStillRunning(found)) await clock.sleep(orphanPollMs);
          ended.push(name);
        }
        await rm(join(directory, name), { force: true });
      }
      return ended;
    },
  };
}
