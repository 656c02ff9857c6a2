import { ratioResult } from '../harness.ts';
import type { Result, Round } from '../harness.ts';
import type { Testbed } from '../testbed.ts';

/**
 * Compares an import into an empty system, with projections running, to LMDB appends of the same bytes. Each round starts a new system. The
 * last one is reused by later scenarios.
 */
export async function measureImport(testbed: Testbed): Promise<readonly Result[]> {
  const { importRounds, commandsInFlight } = testbed.sizes;
  const rounds: Round[] = [];
  for (let round = 1; round <= importRounds; round++) {
    testbed.progress(`import: round ${round} of ${importRounds}`);
    const system = await testbed.startSystem(`import-${round}`);
    const { commands, seconds } = await system.call('importFiles', { ...testbed.input, inFlight: commandsInFlight });
    await system.call('caughtUp', undefined);
    const { perSecond } = await system.call('logBaseline', { folder: testbed.folder, inFlight: commandsInFlight });
    rounds.push({ subject: commands / seconds, baseline: perSecond });
    if (round === importRounds) await testbed.setLoaded(system);
    else await system.stop();
  }
  return [
    ratioResult(
      {
        scenario: 'import',
        title: `import, ${commandsInFlight} in flight`,
        target: { kind: 'at least', value: 0.2 },
        unit: 'commands/s',
        baselineDescription: `LMDB appends of the same events, ${commandsInFlight} in flight, synced`,
      },
      rounds,
    ),
  ];
}
