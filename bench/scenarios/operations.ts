import { join } from 'node:path';
import { nodeOptions } from '../../src/operations/cluster/node-options.ts';
import { startChild } from '../calls.ts';
import { cpuSecondsOf } from '../cpu.ts';
import { spreadOf, type Result } from '../harness.ts';
import { untilIdle } from '../measure/server.ts';
import type { OperationCalls } from '../operations-process.ts';
import type { Timing } from '../operations/client.ts';
import { checkCoverage, operations, slowOnPurpose, untimed } from '../operations/coverage.ts';
import { figure } from '../table.ts';
import type { Testbed } from '../testbed.ts';

export interface OperationSizes {
  /** The items in each collection of the two sites. Their generated networks have ten times as many users. */
  readonly small: number;
  readonly large: number;
  readonly rounds: number;
}

/** The same request on both sites. */
type Comparison = Readonly<Record<'small' | 'large', Timing>>;

const growthOf = ({ small, large }: Comparison): number => large.cpuMs / small.cpuMs;

const listedMax = 20;

/** Times every GraphQL root field, REST route and Mastodon route on two sites, and lists the slowest and those that grow the most. */
export async function measureOperations(testbed: Testbed): Promise<readonly Result[]> {
  const compared = await compareSites(testbed);
  const timed = new Set(compared.map(({ large }) => large.operation));
  checkCoverage(timed);
  const ranked = compared.filter(({ large }) => !Object.values(slowOnPurpose).flat().includes(large.operation));
  const { small, large } = testbed.sizes.operations;
  return [
    worstResult('CPU time of the worst operation on the large site', 'ms', ranked, (each) => each.large.cpuMs),
    worstResult(`CPU time with ${large / small} times the data, worst operation`, 'x', ranked, growthOf),
    {
      scenario: 'operations',
      title: `operations that were timed, of ${operations.length}`,
      measured: spreadOf([operations.filter((name) => timed.has(name)).length]),
      unit: 'operations',
      notes: [
        ...Object.entries(untimed).map(([reason, names]) => `not timed, because ${reason}: ${names.join(', ')}`),
        ...Object.entries(slowOnPurpose).map(([reason, names]) => `timed but not ranked, because ${reason}: ${names.join(', ')}`),
      ],
    },
  ];
}

/** The sites take turns. A request counts with its cheapest round, because cold caches and background jobs can only add time. */
async function compareSites(testbed: Testbed): Promise<Comparison[]> {
  const sizes = testbed.sizes.operations;
  const sites = (['small', 'large'] as const).map((name) => ({
    name,
    child: startChild<OperationCalls>(new URL('../operations-process.ts', import.meta.url), { nodeOptions }),
    cheapest: new Map<string, Timing>(),
  }));
  try {
    testbed.progress('operations: filling the sites');
    await Promise.all(sites.map(({ name, child }) => child.call('fill', { folder: join(testbed.folder, name), size: sizes[name] })));
    // A node that has just started loads its timelines, and runs its periodic jobs.
    await untilIdle(sites.map(({ child }) => ({ cpuSeconds: () => cpuSecondsOf(child.pid) })));
    // The writes come last, because they add to the small site.
    for (const part of ['reads', 'writes'] as const)
      for (let round = 1; round <= sizes.rounds; round++) {
        testbed.progress(`operations: ${part}, round ${round} of ${sizes.rounds}`);
        for (const { child, cheapest } of sites)
          for (const timing of await child.call('round', part)) {
            const key = `${timing.operation} ${timing.situation}`;
            if (timing.cpuMs < (cheapest.get(key)?.cpuMs ?? Infinity)) cheapest.set(key, timing);
          }
      }
  } finally {
    await Promise.all(sites.map(({ child }) => child.stop()));
  }
  return [...sites[1]!.cheapest].flatMap(([key, large]) => {
    const small = sites[0]!.cheapest.get(key);
    return small ? { small, large } : [];
  });
}

/** Lists each operation once, with its worst request. */
function worstResult(title: string, unit: string, compared: readonly Comparison[], valueOf: (each: Comparison) => number): Result {
  const sorted = compared.toSorted((a, b) => valueOf(b) - valueOf(a));
  const worst = [...Map.groupBy(sorted, ({ large }) => large.operation).values()].slice(0, listedMax).map(([first]) => first!);
  const notes = worst.map(
    ({ small, large }) =>
      `${figure(small.cpuMs)} → ${figure(large.cpuMs)} ms (${figure(growthOf({ small, large }))}x, ${figure(large.elapsedMs)} ms elapsed): ${large.operation}, ${large.situation}`,
  );
  return { scenario: 'operations', title, measured: spreadOf([valueOf(worst[0]!)]), unit, notes };
}
