import { interleave, ratioResult } from '../harness.ts';
import type { Result } from '../harness.ts';
import type { Testbed } from '../testbed.ts';

/** Compares a full replay, including digests and the swap, with a COPY of the resulting rows. */
export async function measureReplay(testbed: Testbed): Promise<readonly Result[]> {
  const system = await testbed.loaded();
  const rounds = Math.min(testbed.sizes.rounds, 3);
  let rows = 0;
  testbed.progress(`replay: ${rounds} rounds`);
  const measured = await interleave(
    rounds,
    async () => {
      const baseline = await system.call('copyBaseline', undefined);
      rows = baseline.rows;
      return baseline.seconds;
    },
    async () => {
      return (await system.call('replay', undefined)).seconds;
    },
  );
  return [
    ratioResult(
      {
        scenario: 'replay',
        title: 'replay of all projections, time',
        target: { kind: 'at most', value: 2.5 },
        unit: 's',
        baselineDescription: 'COPY of the same rows into the same tables, keys and indexes',
        notes: [`${rows.toLocaleString('en-US')} rows`],
      },
      measured,
    ),
  ];
}
