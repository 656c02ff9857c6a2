import { atLeast, type Result, type Round } from '../harness.ts';
import { comparisonResult } from '../measure/results.ts';
import { untilIdle } from '../measure/server.ts';
import type { Sample } from '../measure/sides.ts';
import type { Testbed } from '../testbed.ts';

/**
 * Compares an import into an empty system, with projections running, to LMDB appends of the same bytes. Each round starts a new system. The
 * last one is reused by later scenarios.
 *
 * The rate counts until the last command is acknowledged, and the CPU time until the projections have caught up.
 */
export async function measureImport(testbed: Testbed): Promise<readonly Result[]> {
  const { setupRounds, commandsInFlight } = testbed.sizes;
  const rounds: Round<Sample, Sample>[] = [];
  for (let round = 1; round <= setupRounds; round++) {
    testbed.progress(`import: round ${round} of ${setupRounds}`);
    const system = await testbed.startSystem(`import-${round}`);
    await untilIdle([system]);
    const before = system.cpuSeconds();
    const { commands, seconds } = await system.call('importFiles', { ...testbed.input, inFlight: commandsInFlight });
    await system.caughtUp();
    const subject = { operations: commands, seconds, cpuSeconds: system.cpuSeconds() - before };
    await system.settle();
    rounds.push({ subject, baseline: await system.call('logBaseline', { folder: testbed.folder, inFlight: commandsInFlight }) });
    if (round === setupRounds) await testbed.setLoaded(system);
    else await system.stop();
  }
  return [
    comparisonResult(
      {
        scenario: 'import',
        title: `import, ${commandsInFlight} in flight`,
        target: atLeast(0.2),
        unit: 'commands/s',
        baselineDescription: `LMDB appends of the same events, ${commandsInFlight} in flight, synced`,
      },
      { baseline: { samples: rounds.map(({ baseline }) => baseline) }, subject: { samples: rounds.map(({ subject }) => subject) } },
    ),
  ];
}
