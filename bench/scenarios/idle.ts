import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { signUp } from '../../test/support/user-client.ts';
import { cpuSecondsOf } from '../cpu.ts';
import { atMost, spreadOf, type Result } from '../harness.ts';
import { descendantsOf } from '../processes.ts';
import { startNode } from '../program.ts';
import type { Testbed } from '../testbed.ts';

/** PostgreSQL's checkpoint interval. The first checkpoint writes what the start has changed, and is not measured. */
const checkpointMs = 15 * 60_000;

/** Measures what a site writes to its disk, and its CPU time, while nobody uses it. */
export async function measureIdle({ folder, progress }: Testbed): Promise<readonly Result[]> {
  const data = join(folder, 'idle');
  const node = await startNode(data, `${data}.log`);
  try {
    await signUp(node.url, 'ada');
    progress('idle: waiting for an hour');
    // PostgreSQL spreads a checkpoint over most of its interval.
    await sleep(2 * checkpointMs);
    const before = { bytes: bytesWrittenBy(node.pid), cpuSeconds: cpuSecondsOf(node.pid) };
    const measuredMs = 2 * checkpointMs;
    await sleep(measuredMs);
    const megabytesPerHour = ((bytesWrittenBy(node.pid) - before.bytes) / 1e6) * (3_600_000 / measuredMs);
    const cpuPercent = ((cpuSecondsOf(node.pid) - before.cpuSeconds) / (measuredMs / 1_000)) * 100;
    const about = { scenario: 'idle', notes: ['Starling and its PostgreSQL, during the second half of an hour'] };
    return [
      { ...about, title: 'idle site, written per hour', measured: spreadOf([megabytesPerHour]), unit: 'MB', target: atMost(5) },
      { ...about, title: 'idle site, CPU', measured: spreadOf([cpuPercent]), unit: '% of a core' },
    ];
  } finally {
    await node.stop();
  }
}

/** A process's counter includes its children that have exited. */
function bytesWrittenBy(root: number): number {
  const pids = [root, ...descendantsOf(root).map(({ pid }) => pid)];
  return pids.reduce((sum, pid) => sum + Number(/^write_bytes: (\d+)/m.exec(readFileSync(`/proc/${pid}/io`, 'utf8'))![1]), 0);
}
