import { readFile } from 'node:fs/promises';
import { join } from 'node:path';

/** Returns the pid of a data directory's current or crashed PostgreSQL, or undefined after a clean shutdown. */
export async function postgresPidOf(dataDirectory: string): Promise<number | undefined> {
  const file = join(dataDirectory, 'postgres', 'cluster', 'postmaster.pid');
  const pid = Number.parseInt(await readFile(file, 'utf8').catch(() => ''), 10);
  return Number.isSafeInteger(pid) && pid > 1 ? pid : undefined;
}

/** Returns whether a process is running. A zombie does not count. */
export async function isRunning(pid: number): Promise<boolean> {
  const stat = await readFile(`/proc/${pid}/stat`, 'utf8').catch(() => '');
  return stat !== '' && !/\) Z /.test(stat);
}
