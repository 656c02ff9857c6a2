import { mkdir, readFile, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { seededRandom } from '../../src/platform/random.ts';
import { compareRuns } from '../../lab/compare.ts';
import { signedUp } from '../../lab/drive.ts';
import { ownerName, removeLeftOvers } from '../../lab/own-process.ts';
import { makePages } from '../../lab/pages/make-pages.ts';
import type { LabResult } from '../../lab/run.ts';
import { pageOf } from '../../lab/report.ts';
import { chartsOfRun } from '../../lab/run-charts.ts';
import { stageBars } from '../../lab/stage-chart.ts';
import { runSweep, variantsOf } from '../../lab/sweep.ts';
import type { RunLab } from '../../lab/sweep.ts';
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
])('says "%s" of what a run shows', (verdict, result) => expect(judge(result)).toBe(verdict));

test('says why something is not proven, and that the latencies of a starved machine are useless', () => {
  const said = verdictOf(labResult({ pushesMissing: 342, others: 1.5 }));
  expect(said).toContain('NOT PROVEN that every invariant held');
  expect(said).toContain('342 subscribers were still waiting for their last post, because other programs used 1.5 of 2 cores');
  expect(said).toContain('THE LATENCIES ARE UNRELIABLE');
  expect(verdictOf(labResult())).not.toMatch(/UNRELIABLE|busy/);
});

/** Writes what a run would have written, and ends as it would. */
const pretend =
  (codes: readonly number[], begun: string[][]): RunLab =>
  async (argv) => {
    const code = codes[begun.length]!;
    begun.push([...argv]);
    const folder = join(argv.at(-1)!, '2024-05-01-12-00-00-mix');
    await mkdir(folder, { recursive: true });
    await writeFile(join(folder, 'result.json'), JSON.stringify(labResult({ stoppedEarly: code === 130 })));
    return code;
  };

test('a run that is stopped ends the list, and the table has what is there', async () => {
  const out = await tempDir('lab-list');
  const begun: string[][] = [];
  const variants = variantsOf(['mix', '--seed', '1,2,3']);
  expect(await runSweep(variants, { out, run: pretend([1, 130, 0], begun) })).toBe(130);
  expect(begun).toHaveLength(2);
  const table = await readFile(join(out, (await readdir(out))[0]!, 'README.md'), 'utf8');
  expect(table).toMatch(/seed 1 .* held \|\n.*seed 2 .* STOPPED EARLY \|\n/);
});

test('tells how many have signed up, by what the clients say', () => {
  const said = [
    'signing up: 3 of 2,000 (0 %)\nsigning up: 1,200 of 2,000 (60 %), 20 users/s, 40 s left\n',
    'ready',
    'signing up: 10 of 10 (100 %)',
  ];
  expect(signedUp(said)).toBe(1_210);
});

test('the report shows who waits, readers or writers, and which stages contain each other', () => {
  const stages = { gateway: 15, transport: 24, actor: 20, log: 12, projection: 30 };
  const result = labResult({ latencies: [{ home: [5], post: [40] }, { home: [5] }], stages });
  const [, middle] = chartsOfRun(result);
  expect(middle).toMatchObject({
    title: 'Latency, half within',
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

describe('compare', () => {
  const random = seededRandom(7);
  /** Forty seconds, two of which stood still. `home`: what it takes in the others, in milliseconds. */
  const secondsWith = (home: number) =>
    Array.from({ length: 40 }, (_, second) => ({
      home: Array.from({ length: 9 }, () => (second % 20 === 7 ? 3_000 : home * (0.7 + 0.6 * random.float()))),
      post: [40 * (0.7 + 0.6 * random.float())],
    }));
  const compared = async (one: LabResult, other: LabResult) => {
    const out = await tempDir('lab-compare');
    // The second is one of a list, which has a folder of its own.
    const folders = [join(out, 'one'), join(out, 'list', '1')] as const;
    for (const [index, folder] of [folders[0], join(folders[1], 'run')].entries()) {
      await mkdir(folder, { recursive: true });
      await writeFile(join(folder, 'result.json'), JSON.stringify([one, other][index]));
    }
    return (await compareRuns(folders)).join('\n');
  };

  test('tells a real difference from noise, for each operation, although some seconds stood still', async () => {
    const said = await compared(labResult({ latencies: secondsWith(20) }), labResult({ latencies: secondsWith(30), about: { delay: 5 } }));
    expect(said).toMatch(/^options that differ: delay \(default, 5\)\n/);
    expect(said).toMatch(/home p50, ms .* larger than the noise\n/);
    expect(said).toMatch(/post p50, ms .* within the noise\n/);
    expect(said).toMatch(/responses per second +10\.0 +10\.0 +1\.00 +within the noise\n/);
    expect(said).not.toContain('WARNING');
  });

  test('warns of a run whose machine was too busy, and of too few seconds', async () => {
    const said = await compared(labResult(), labResult({ others: 1.5 }));
    expect(said).toMatch(/WARNING, .*list.1: .*THE LATENCIES ARE UNRELIABLE/);
    expect(said).toContain('too few seconds to tell');
  });
});

describe('a page of the lab', () => {
  const make = async (others: { now: number; meanwhile: number }) => {
    const out = await tempDir('lab-pages');
    const run: RunLab = async (argv) => {
      const result = labResult({ others: others.meanwhile, latencies: [{ home: [10], post: [20] }] });
      await mkdir(join(argv.at(-1)!, 'run'), { recursive: true });
      await writeFile(join(argv.at(-1)!, 'run', 'result.json'), JSON.stringify(result));
      return 0;
    };
    const made = makePages(['original'], { out, docs: join(out, 'docs'), run, takenByOthers: async () => others.now });
    const code = await made.catch((error: unknown) => String(error));
    return { code, written: await readdir(join(out, 'docs')) };
  };

  test('is made alone by its name', async () =>
    expect(await make({ now: 0.1, meanwhile: 0.1 })).toEqual({ code: 0, written: ['original.csv', 'original.md', 'original.svg'] }));

  test.each([
    ['now', { now: 0.8, meanwhile: 0 }],
    ['during its run', { now: 0, meanwhile: 0.8 }],
  ])('is not written while others use the machine: %s', async (_, others) =>
    expect(await make(others)).toEqual({
      code: expect.stringMatching(/used 0\.8 cores.* Stop them, then run "npm run lab -- pages original"/),
      written: [],
    }),
  );
});

test('folders of killed runs are removed, and those of others stay', async () => {
  const parent = await tempDir('lab-left');
  const [running, other] = [`starling-lab-${await ownerName(process.pid)}-aB3xYz`, 'starling-lab-notes'];
  for (const name of ['starling-lab-4194304-123-aB3xYz', running, other]) await mkdir(join(parent, name, 'postgres'), { recursive: true });
  await removeLeftOvers(parent);
  expect((await readdir(parent)).toSorted()).toEqual([running, other].toSorted());
});
