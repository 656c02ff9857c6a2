import { readFileSync } from 'node:fs';

export interface Duration {
  /** The CPU time of this process and of PostgreSQL, which other programs on the machine hardly affect. */
  readonly cpuMs: number;
  readonly elapsedMs: number;
}

/** Measures one request, which takes less than the 10 ms in which ../cpu.ts counts. */
export async function measure<Value>(action: () => Promise<Value>): Promise<Duration & { readonly value: Value }> {
  const before = new Map(readDescendants(process.pid));
  const [usage, startedAt] = [process.cpuUsage(), performance.now()];
  const value = await action();
  const [elapsedMs, { user, system }] = [performance.now() - startedAt, process.cpuUsage(usage)];
  const othersMs = readDescendants(process.pid).reduce((sum, [pid, ms]) => sum + ms - (before.get(pid) ?? 0), 0);
  return { value, elapsedMs, cpuMs: (user + system) / 1_000 + othersMs };
}

/** The time for which the main thread of each has run, in milliseconds. */
function readDescendants(parent: number): [pid: number, ms: number][] {
  return readNumbers(`/proc/${parent}/task/${parent}/children`).flatMap((pid) => {
    const [nanoseconds] = readNumbers(`/proc/${pid}/schedstat`);
    return nanoseconds === undefined ? [] : [[pid, nanoseconds / 1e6], ...readDescendants(pid)];
  });
}

/** It is empty if the process has exited. */
function readNumbers(path: string): number[] {
  try {
    return readFileSync(path, 'utf8').match(/\d+/g)?.map(Number) ?? [];
  } catch {
    return [];
  }
}
