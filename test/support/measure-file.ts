// A setup file that records what each test file costs, for `time-reporter.ts`. Imports do not count, because files share them.
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll } from 'vitest';

export interface FileCost {
  readonly wallSeconds: number;
  /** On Linux, this includes the servers and programs that the file started and stopped. */
  readonly cpuSeconds: number;
}

declare module 'vitest' {
  interface TaskMeta {
    cost?: FileCost;
  }
}

const clockTicksPerSecond = 100;
let start: { readonly ms: number; readonly cpuSeconds: number };

beforeAll(() => {
  start = { ms: performance.now(), cpuSeconds: cpuSeconds() };
});

// These hooks run in reverse order, so this one comes after the file's own. Vitest requires the empty pattern.
// oxlint-disable-next-line no-empty-pattern
afterAll(({}, file) => {
  file.meta.cost = { wallSeconds: (performance.now() - start.ms) / 1_000, cpuSeconds: cpuSeconds() - start.cpuSeconds };
});

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6 + childrenCpuSeconds();
}

/** Reads `cutime` and `cstime`, the 14th and 15th fields after the program's name. See proc(5). */
function childrenCpuSeconds(): number {
  if (process.platform !== 'linux') return 0;
  const stat = readFileSync('/proc/self/stat', 'utf8');
  const fields = stat.slice(stat.lastIndexOf(') ') + 2).split(' ');
  return (Number(fields[13]) + Number(fields[14])) / clockTicksPerSecond;
}
