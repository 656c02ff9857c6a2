import { execFile } from 'node:child_process';
import { readFile, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test, vi } from 'vitest';
import { costlyFiles } from '../costly-files.ts';
import { neutralEnvironment } from '../support/neutral-environment.ts';
import { readTurn, runsCostlyTest, turnsPerCycle } from '../support/sampler.ts';
import { sourceFiles } from '../support/source-files.ts';
import { tempDir } from '../support/temp-dir.ts';

const root = join(import.meta.dirname, '../..');
const testFiles = sourceFiles('test')
  .map(({ path }) => path)
  .filter((path) => path.endsWith('.test.ts'));
/** Any consecutive numbers would do. */
const cycle = Array.from({ length: turnsPerCycle }, (_, index) => String(1_234 + index));

/** The files that `.ci/run` runs whole on a turn: it calls the package's scripts, which name the projects of the configuration. */
async function filesInCi(sample: string): Promise<Set<string>> {
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv('STARLING_SAMPLE', sample);
  const { default: config } = await import(`${root}/vitest.config.ts?sample=${sample}`);
  const { scripts } = JSON.parse(await readFile(join(root, 'package.json'), 'utf8')) as { scripts: Record<string, string> };
  const steps = await readFile(join(root, '.ci/run'), 'utf8');
  const called = ['test', ...[...steps.matchAll(/^step .* npm run (test:\w+)$/gm)].map(([, name]) => name!)];
  const projects = (config.test.projects as { test: { name: string; include: string[]; tagsFilter?: string[] } }[])
    .map((project) => project.test)
    .filter(({ name, tagsFilter }) => !tagsFilter && called.some((script) => `${scripts[script]} `.includes(`--project ${name} `)));
  return new Set(projects.flatMap(({ include }) => include));
}

test('consecutive turns of CI reach every file, and each costly test of every file exactly once', async () => {
  const turns: { turn: number | undefined; files: Set<string> }[] = [];
  for (const sample of cycle) turns.push({ turn: readTurn({ STARLING_SAMPLE: sample }), files: await filesInCi(sample) });
  const timesRun = (path: string, index: number) =>
    turns.filter(({ turn, files }) => files.has(path) && runsCostlyTest(turn, path, index)).length;
  const indexes = Array.from({ length: 50 }, (_, index) => index);
  expect(testFiles.filter((path) => indexes.some((index) => timesRun(path, index) !== 1))).toEqual([]);
  for (const { files } of turns) expect(files.size).toBeLessThan(testFiles.length);
});

test.for(['all', ''])('STARLING_SAMPLE=%j runs everything', async (sample) => {
  expect(await filesInCi(sample)).toEqual(new Set(testFiles));
  expect(testFiles.filter((path) => !runsCostlyTest(readTurn({ STARLING_SAMPLE: sample }), path, 0))).toEqual([]);
});

test('every costly file exists, and has one turn', () => {
  const listed = costlyFiles.flat().map((name) => `test/${name}.test.ts`);
  expect(listed.toSorted()).toEqual(testFiles.filter((path) => listed.includes(path)).toSorted());
});

/** A leak or a loss that only one of these finds must not pass five runs in six. A canary joins them by its name. */
const guards = [
  ...testFiles.filter((path) => path.includes('privacy-canary')),
  ...[
    'network/visibility/visibility',
    'network/random-operations.slow',
    'network/several-commands.slow',
    'network/data-lifecycle.slow',
    'system/released-data',
    'system/released-sets',
  ].map((name) => `test/${name}.test.ts`),
];

test('the tests that guard privacy and stored data never take turns', async () => {
  expect(guards.filter((path) => path.includes('privacy-canary')).length).toBeGreaterThanOrEqual(4);
  for (const sample of cycle) expect([...(await filesInCi(sample))]).toEqual(expect.arrayContaining(guards));
  for (const path of guards) expect(await readFile(join(root, path), 'utf8'), path).not.toContain("'costly'");
});

test('a sample that is not a turn is refused', () => {
  expect(() => readTurn({ STARLING_SAMPLE: '7dd5cc96' })).toThrow('must be the number of a turn, or "all"');
});

test('Vitest runs each costly test on one turn of a cycle, and names it on the others', async () => {
  const folder = await tempDir('sampler');
  await symlink(join(root, 'node_modules'), join(folder, 'node_modules'));
  await writeFile(
    join(folder, 'vitest.config.mjs'),
    `import { SampleReporter } from '${root}/test/support/sample-reporter.ts';
    const reporters = ['verbose', new SampleReporter(undefined, [])];
    export default { test: { reporters, tags: [{ name: 'costly' }], setupFiles: '${root}/test/support/sample-tests.ts' } };`,
  );
  await writeFile(
    join(folder, 'faults.test.js'),
    `import { describe, test } from 'vitest';
    test('cheap', () => {});
    test.for(['a', 'b', 'c'])('%s', { tags: 'costly' }, () => {});
    describe('storms', { tags: 'costly' }, () => { test('d', () => {}); test('e', () => {}); });`,
  );
  const costly = ['a', 'b', 'c', 'storms > d', 'storms > e'];
  const passed: string[] = [];
  for (const STARLING_SAMPLE of cycle) {
    const options = { cwd: folder, env: { ...neutralEnvironment(), STARLING_SAMPLE } };
    const { stdout } = await promisify(execFile)(process.execPath, [join(root, 'node_modules/vitest/vitest.mjs'), 'run'], options);
    const namesOf = (line: RegExp): string[] => [...stdout.matchAll(line)].map(([, name]) => name!);
    const ran = namesOf(/✓ faults\.test\.js > (.+?)(?: \d+ms)?$/gm);
    expect(namesOf(/^ {2}faults\.test\.js > (.+)$/gm)).toEqual(costly.filter((name) => !ran.includes(name)));
    passed.push(...ran);
  }
  expect(passed.toSorted()).toEqual([...costly, ...cycle.map(() => 'cheap')].toSorted());
});
