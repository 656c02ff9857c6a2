import { mkdir, readFile, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { seededRandom } from '../../src/platform/random.ts';
import { drawCharts } from '../../lab/chart.ts';
import { compareRuns } from '../../lab/compare.ts';
import { signedUp } from '../../lab/drive.ts';
import { ownerName, removeLeftOvers } from '../../lab/own-process.ts';
import { makePages } from '../../lab/pages/make-pages.ts';
import type { LabResult } from '../../lab/run.ts';
import { pageOf } from '../../lab/report.ts';
import { chartsOfRun } from '../../lab/run-charts.ts';
import { stageBars } from '../../lab/stage-chart.ts';
import { sweepReportOf } from '../../lab/sweep-report.ts';
import { planRuns, runSweep, variantsOf, type RunLab } from '../../lab/sweep.ts';
import { judge, verdictOf } from '../../lab/verdict.ts';
import { labResult } from '../support/lab-result.ts';
import { tempDir } from '../support/temp-dir.ts';

test.each([
  ['held', labResult()],
  ['broken', labResult({ pushesMissing: 1 })],
  ['broken', labResult({ isSound: false, others: 1.5 })],
  ['not proven', labResult({ pushesMissing: 342, others: 1.5 })],
  ['not proven', labResult({ pushesMissing: 342, own: 1.98 })],
  ['stopped early', labResult({ stoppedEarly: true })],
])('judges a run as "%s"', (verdict, result) => expect(judge(result)).toBe(verdict));

test('explains an unproven verdict, and warns that latencies on a busy machine are unreliable', () => {
  const output = verdictOf(labResult({ pushesMissing: 342, others: 1.5 }));
  expect(output).toContain('NOT PROVEN that every invariant held');
  expect(output).toContain('342 subscribers were still waiting for their last post, because other programs used 1.5 of 2 cores');
  expect(output).toContain('THE LATENCIES ARE UNRELIABLE');
  expect(verdictOf(labResult())).not.toMatch(/UNRELIABLE|busy/);
});

/** Writes a result file and returns the next exit code, without running an experiment. */
const fakeRun =
  (codes: readonly number[], started: string[][]): RunLab =>
  async (argv) => {
    const code = codes[started.length]!;
    started.push([...argv]);
    const folder = join(argv.at(-1)!, '2024-05-01-12-00-00-mix');
    await mkdir(folder, { recursive: true });
    await writeFile(join(folder, 'result.json'), JSON.stringify(labResult({ stoppedEarly: code === 130 })));
    return code;
  };

test('an interrupted run ends the sweep, and the table contains the results so far', async () => {
  const out = await tempDir('lab-list');
  const started: string[][] = [];
  const variants = variantsOf(['mix', '--seed', '1,2,3']);
  expect(await runSweep(variants, { out, run: fakeRun([1, 130, 0], started) })).toBe(130);
  expect(started).toHaveLength(2);
  const table = await readFile(join(out, (await readdir(out))[0]!, 'README.md'), 'utf8');
  expect(table).toMatch(/seed 1 .* held \|\n.*seed 2 .* STOPPED EARLY \|\n/);
});

describe('repeated runs', () => {
  test('alternate their order', () => {
    expect(
      planRuns(['mix', '--actors', '1,2,4', '--repeat', '3'])
        .map(({ argv }) => argv[2])
        .join(''),
    ).toBe('124421124');
    expect([planRuns(['mix']).length, planRuns(['mix', '--repeat', '2']).length]).toEqual([1, 2]);
  });

  test('cover all commands in each round, and are not repeated again when a page passes them to the lab', () => {
    const runs = planRuns(['mix', '--repeat', '2'], ['posts', '--repeat', '2']).flatMap(({ argv }) => planRuns(argv));
    expect(runs.map(({ argv }) => argv[0])).toEqual(['mix', 'posts', 'posts', 'mix']);
  });

  test.each(['0', '1.5', '2,3'])('refuse --repeat %s', (value) => expect(() => planRuns(['mix', '--repeat', value])).toThrow('--repeat'));

  test('are reported with their median, their range and any broken invariant', () => {
    const run = (name: string, length: number, isSound = true) => ({
      name,
      result: labResult({ latencies: [{ home: Array.from({ length }, () => 10) }], isSound }),
    });
    const report = sweepReportOf([run('one', 100), run('two', 7), run('two', 7), run('one', 9, false), run('one', 20)]);
    expect(report['README.md']).toMatch(/\| one \| 20 \(9 to 100\) .* BROKEN \|\n\| two \| 7 \|.* held \|/);
    expect(report['results.csv']).toMatch(/\none,3,20,9,100,.*,BROKEN\ntwo,2,7,7,7,/);
    expect(report['throughput.svg']).toContain('>20 (9 to 100)<');
    expect(report['throughput.svg']!.match(/<path/g)).toHaveLength(1);
  });
});

test("counts sign-ups from the clients' output", () => {
  const output = [
    'signing up: 3 of 2,000 (0 %)\nsigning up: 1,200 of 2,000 (60 %), 20 users/s, 40 s left\n',
    'ready',
    'signing up: 10 of 10 (100 %)',
  ];
  expect(signedUp(output)).toBe(1_210);
});

test('the report separates read and write latencies, and nests the stages', () => {
  const stages = { gateway: 15, transport: 24, actor: 20, log: 12, projection: 30 };
  const result = labResult({ latencies: [{ home: [5], post: [40] }, { home: [5] }], stages });
  const [, middle] = chartsOfRun(result);
  expect(middle).toMatchObject({
    title: 'Latency, p50',
    lines: [
      { name: 'reading', values: [expect.closeTo(5, 0), expect.closeTo(5, 0)] },
      { name: 'writing', values: [expect.closeTo(40, 0), undefined] },
    ],
  });
  const [write, ...inside] = stageBars(result);
  expect(write!.ms).toBeCloseTo(40, -1);
  for (const [index, bar] of inside.slice(0, 3).entries()) {
    const outer = [write!, ...inside][index]!;
    expect([bar.from >= outer.from, bar.from + bar.ms <= outer.from + outer.ms]).toEqual([true, true]);
  }
  expect(pageOf(result)).toContain('appending to the log');
});

test("the report's charts label each fault, and share their time axis", () => {
  const faults = [{ kind: 'silent cut', at: 'actors2', from: 2, to: 4 }] as const;
  const run = labResult({ latencies: Array.from({ length: 6 }, () => ({ home: [5] })), faults });
  // The CPU meter runs until the clients have exited.
  const charts = chartsOfRun({ ...run, cpu: [...run.cpu, ...run.cpu] });
  const short = { ...charts[0]!, lines: [{ name: 'short', values: [1] }] };
  const drawn = drawCharts([...charts, short])
    .split('<g ')
    .slice(1);
  for (const chart of drawn) expect(chart).toContain('>silent cut: actors2</text>');
  const axes = drawn.map((chart) => chart.match(/<text[^>]*>[\d.]+ s</g)!.join());
  expect([...new Set(axes)]).toEqual([expect.stringMatching(/>6 s<$/)]);
});

describe('compare', () => {
  const random = seededRandom(7);
  /** Forty seconds of latencies, with two stalls. `home` is the normal latency of the home timeline, in milliseconds. */
  const secondsWith = (home: number) =>
    Array.from({ length: 40 }, (_, second) => ({
      home: Array.from({ length: 9 }, () => (second % 20 === 7 ? 3_000 : home * (0.7 + 0.6 * random.float()))),
      post: [40 * (0.7 + 0.6 * random.float())],
    }));
  const compared = async (one: LabResult, other: LabResult) => {
    const out = await tempDir('lab-compare');
    // The second run is part of a sweep, so it has an extra folder level.
    const folders = [join(out, 'one'), join(out, 'list', '1')] as const;
    for (const [index, folder] of [folders[0], join(folders[1], 'run')].entries()) {
      await mkdir(folder, { recursive: true });
      await writeFile(join(folder, 'result.json'), JSON.stringify([one, other][index]));
    }
    return (await compareRuns(folders)).join('\n');
  };

  test('distinguishes real differences from noise for each operation, despite stalls', async () => {
    const output = await compared(
      labResult({ latencies: secondsWith(20) }),
      labResult({ latencies: secondsWith(30), about: { delay: 5 } }),
    );
    expect(output).toMatch(/^options that differ: delay \(default, 5\)\n/);
    expect(output).toMatch(/home p50, ms .* larger than the noise\n/);
    expect(output).toMatch(/post p50, ms .* within the noise\n/);
    expect(output).toMatch(/responses per second +10\.0 +10\.0 +1\.00 +within the noise\n/);
    expect(output).not.toContain('WARNING');
  });

  test('warns if the machine was too busy or a run was too short', async () => {
    const output = await compared(labResult(), labResult({ others: 1.5 }));
    expect(output).toMatch(/WARNING, .*list.1: .*THE LATENCIES ARE UNRELIABLE/);
    expect(output).toContain('too few seconds to tell');
  });
});

describe('a lab page', () => {
  const generate = async (others: { now: number; meanwhile: number; later?: number }, exitCode = 0) => {
    let attempts = 0;
    const out = await tempDir('lab-pages');
    const run: RunLab = async (argv) => {
      const taken = attempts++ === 0 ? others.meanwhile : (others.later ?? others.meanwhile);
      const result = labResult({ others: taken, latencies: [{ home: [10], post: [20] }] });
      await mkdir(join(argv.at(-1)!, 'run'), { recursive: true });
      await writeFile(join(argv.at(-1)!, 'run', 'result.json'), JSON.stringify(result));
      return exitCode;
    };
    const pending = makePages(['original'], { out, docs: join(out, 'docs'), run, takenByOthers: async () => others.now });
    const code = await pending.catch((error: unknown) => String(error));
    return { code, written: await readdir(join(out, 'docs')) };
  };

  test('can be generated individually by name', async () =>
    expect(await generate({ now: 0.1, meanwhile: 0.1 })).toEqual({ code: 0, written: ['original.csv', 'original.md', 'original.svg'] }));

  test('repeats a disturbed run, unless it failed', async () => {
    const others = { now: 0, meanwhile: 0.8, later: 0 };
    expect((await generate(others)).written).toContain('original.md');
    expect((await generate(others, 1)).written).toEqual([]);
  });

  test.each([
    ['now', { now: 0.8, meanwhile: 0 }],
    ['during its run', { now: 0, meanwhile: 0.8 }],
  ])('is not written if the machine is busy %s', async (_, others) =>
    expect(await generate(others)).toEqual({
      code: expect.stringMatching(/used 0\.8 cores.* Stop them, then run "npm run lab -- pages original"/),
      written: [],
    }),
  );
});

test('removes the folders of killed runs, and keeps all others', async () => {
  const parent = await tempDir('lab-left');
  const [running, other] = [`starling-lab-${await ownerName(process.pid)}-aB3xYz`, 'starling-lab-notes'];
  for (const name of ['starling-lab-4194304-123-aB3xYz', running, other]) await mkdir(join(parent, name, 'postgres'), { recursive: true });
  await removeLeftOvers(parent);
  expect((await readdir(parent)).toSorted()).toEqual([running, other].toSorted());
});
