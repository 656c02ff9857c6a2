import { join } from 'node:path';
import { startChild } from '../calls.ts';
import type { GrowthCalls } from '../growth-process.ts';
import { atMost, spreadOf, type Result } from '../harness.ts';
import type { Testbed } from '../testbed.ts';

/**
 * Reports the request whose buffer accesses grow the most when every collection is ten times as large.
 *
 * The counts come from the growth test, and do not depend on the machine. Counts below 40 are rounded up to 40. Requests that the test
 * exempts are left out, and the result's notes name them.
 */
export async function measureWorstGrowth(testbed: Testbed): Promise<readonly Result[]> {
  testbed.progress('growth: requests at two sizes');
  const child = startChild<GrowthCalls>(new URL('../growth-process.ts', import.meta.url));
  try {
    const { name, ratio, compared, exempt } = await child.call('measure', join(testbed.folder, 'growth'));
    return [
      {
        scenario: 'growth',
        title: 'buffer accesses at ten times the size, worst request',
        measured: spreadOf([ratio]),
        unit: 'x',
        target: atMost(2),
        notes: [`the worst of ${compared} requests is "${name}"; small counts are rounded up`, `exempt: ${exempt.join('; ') || 'none'}`],
      },
    ];
  } finally {
    await child.stop();
  }
}
