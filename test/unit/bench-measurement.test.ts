import { expect, test } from 'vitest';
import { machine } from '../../bench/harness.ts';
import { comparisonResult } from '../../bench/measure/results.ts';
import { measureSides, type Schedule, type Side } from '../../bench/measure/sides.ts';
import { isSteady } from '../../bench/measure/steady.ts';
import { allResults } from '../../bench/results-page.ts';
import { describeResult } from '../../bench/table.ts';

const schedule: Schedule = { warmUpRoundMs: 1, warmUpRoundsMax: 7, roundMs: 2, rounds: 1 };
const about = { scenario: 'test', title: 'posts', unit: 'posts/s', baselineDescription: 'a peer' };
const compare = async (baseline: Side, subject: Side) => comparisonResult(about, await measureSides(schedule, { baseline, subject }));

/** Each round takes a second and has a million operations, so its CPU seconds are also the microseconds per operation. */
function simulate(costOf: (round: number) => number, backlogPerRound = 0): Side & { spend(seconds: number): void } {
  let [cpu, round, backlog] = [0, 0, 0];
  return {
    spend: (seconds) => void (cpu += seconds),
    server: {
      cpuSeconds: () => cpu,
      async caughtUp() {
        cpu += backlog;
        backlog = 0;
      },
    },
    async run() {
      cpu += costOf(round++);
      backlog += backlogPerRound;
      return { operations: 1e6, seconds: 1 };
    },
  };
}

test.each([
  ['too few rounds', [460, 460], false],
  ['a steep decline', [1_066, 759, 594, 439, 461], false],
  ['a slow decline', [500, 480, 460], false],
  ['a rise', [400, 460, 530], false],
  ['an outlier', [460, 700, 460], false],
  ['rounds without operations', [Infinity, Infinity, Infinity], false],
  ['noise after a decline', [1_066, 759, 594, 439, 461, 466], true],
])('decides whether a warm-up is steady: %s', (_, costs, steady) => {
  expect(isSteady(costs)).toBe(steady);
});

test('warms up each side for as long as it needs, and counts the work that is outstanding after a load', async () => {
  const result = await compare(
    simulate((round) => [900][round] ?? 400),
    simulate((round) => [1_000, 700, 500][round] ?? 300, 60),
  );
  expect(result.floor).toMatchObject({ median: 1e6, cpuMicros: 400, warmUpCpuMicros: [900, 400, 400, 400] });
  expect(result.subject).toMatchObject({ cpuMicros: 360, warmUpCpuMicros: [1_060, 760, 560, 360, 360, 360] });
  expect(result.subject!.median).toBeLessThan(1e6);
  expect(result.warnings).toEqual([]);
  expect(describeResult(result)).toContain('(360 µs CPU), baseline 1,000,000 posts/s (400 µs CPU)');
});

test('gives up on a side that never settles, and says so on the terminal and in the table', async () => {
  const result = await compare(
    simulate((round) => (round % 2 === 0 ? 100 : 200)),
    simulate(() => 100),
  );
  for (const text of [describeResult(result), allResults([{ machine: machine(), data: 'none', results: [result] }])])
    expect(text).toContain('the baseline was not steady after warm-up round 7');
});

test.each([
  ['are steady', [100, 102, 101], []],
  ['still get cheaper', [100, 95, 90], ['the measured side was not steady after warm-up round 7']],
])('after a warm-up that never settled, warns unless the measured rounds do: they %s', async (_, costs, warnings) => {
  const subject = simulate((round) => costs[round - schedule.warmUpRoundsMax] ?? (round % 2 === 0 ? 100 : 200));
  const measured = await measureSides({ ...schedule, rounds: 3 }, { baseline: simulate(() => 100), subject });
  expect(comparisonResult(about, measured).warnings).toEqual(warnings);
});

test.each([
  { busyRounds: 1, charged: 410, subjectCost: 100, warnings: [] },
  { busyRounds: Infinity, charged: 430, subjectCost: 150, warnings: ['another server was busy during 1 of 1 rounds of the measured side'] },
])('charges background work to its own side, and repeats the round that it disturbed ($busyRounds)', async (expected) => {
  const baseline = simulate(() => 400);
  const subject = simulate((round) => {
    if (round < 3 || round >= 3 + expected.busyRounds) return 100;
    baseline.spend(10);
    return 150;
  });
  expect(await compare(baseline, subject)).toMatchObject({
    floor: { cpuMicros: expected.charged },
    subject: { cpuMicros: expected.subjectCost },
    warnings: expected.warnings,
  });
});

test('at a low rate, a server pays for its timers only during its own rounds', async () => {
  const baseline = simulate(() => 1);
  const subject = simulate(() => {
    baseline.spend(0.0625);
    return 1;
  });
  const measured = await measureSides({ ...schedule, isLowRate: true }, { baseline, subject });
  expect(measured.baseline.samples).toMatchObject([{ cpuSeconds: 1 }]);
});
