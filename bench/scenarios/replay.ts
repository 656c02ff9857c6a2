import { atMost, interleave, ratioResult, type Result } from '../harness.ts';
import { untilIdle } from '../measure/server.ts';
import type { System, Testbed } from '../testbed.ts';

/** Compares a full replay, including digests and the swap, with a COPY of the resulting rows. */
export async function measureReplay(testbed: Testbed): Promise<readonly Result[]> {
  const system = await testbed.loaded();
  const result = await compareReplay(testbed, system, {
    scenario: 'replay',
    title: 'replay of all projections, time',
    target: atMost(2.5),
  });
  await system.settle();
  return [result];
}

export async function compareReplay(
  testbed: Testbed,
  system: System,
  about: Pick<Result, 'scenario' | 'title' | 'target'>,
): Promise<Result> {
  testbed.progress(about.title);
  const whenIdle =
    <Done>(job: () => Promise<Done>) =>
    () =>
      untilIdle([system]).then(job);
  const rounds = await interleave(
    testbed.sizes.jobRounds,
    whenIdle(() => system.call('copyBaseline', undefined)),
    whenIdle(() => system.call('replay', undefined)),
  );
  return ratioResult(
    {
      ...about,
      unit: 's',
      baselineDescription: 'COPY of the same rows into the same tables, keys and indexes',
      notes: [`${rounds[0]!.baseline.rows.toLocaleString('en-US')} rows`],
    },
    rounds.map(({ baseline, subject }) => ({ baseline: baseline.seconds, subject: subject.seconds })),
  );
}
