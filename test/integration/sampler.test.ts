import { execFile } from 'node:child_process';
import { readFile, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test, vi } from 'vitest';
import { costlyFiles } from '../costly-files.ts';
import { isGuard } from '../guard-files.ts';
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

const guards = testFiles.filter(isGuard);

test('the tests that guard privacy and stored data never take turns', async () => {
  expect(guards.filter((path) => path.includes('privacy-canary')).length).toBeGreaterThanOrEqual(4);
  expect(guards.filter((path) => !path.includes('privacy-canary'))).toHaveLength(6);
  for (const sample of cycle) expect([...(await filesInCi(sample))]).toEqual(expect.arrayContaining(guards));
  for (const path of guards) expect(await readFile(join(root, path), 'utf8'), path).not.toContain("'costly'");
});

test('a sample that is not a turn is refused', () => {
  expect(() => readTurn({ STARLING_SAMPLE: '7dd5cc96' })).toThrow('must be the number of a turn, or "all"');
});

/** Returns a function that runs Vitest on these files, with the sampler and the deadline. */
async function createSuite(files: Record<string, string>): Promise<(env: NodeJS.ProcessEnv) => Promise<string>> {
  const folder = await tempDir('sampler');
  await symlink(join(root, 'node_modules'), join(folder, 'node_modules'));
  const support = `${root}/test/support`;
  await writeFile(
    join(folder, 'vitest.config.mjs'),
    `import { FileOrder } from '${support}/file-order.ts';
    import { SampleReporter } from '${support}/sample-reporter.ts';
    import { SkipReporter } from '${support}/skip-reporter.ts';
    export default { test: {
      reporters: ['verbose', new SkipReporter(), new SampleReporter(undefined, [])], tags: [{ name: 'costly' }], maxWorkers: 1, isolate: false,
      setupFiles: '${support}/sample-tests.ts', runner: '${support}/deadline-runner.ts', sequence: { sequencer: FileOrder },
    } };`,
  );
  for (const [name, text] of Object.entries(files))
    await writeFile(join(folder, `${name}.test.js`), `import { describe, test } from 'vitest';\n${text}`);
  return async (env) => {
    const options = { cwd: folder, env: { ...neutralEnvironment(), STARLING_TEST_STRICT: '1', ...env } };
    return (await promisify(execFile)(process.execPath, [join(root, 'node_modules/vitest/vitest.mjs'), 'run'], options)).stdout;
  };
}

const namesIn = (output: string, line: RegExp): string[] => [...output.matchAll(line)].map(([, name]) => name!);

test('Vitest runs each costly test on one turn of a cycle, and names it on the others', async () => {
  const run = await createSuite({
    faults: `test('cheap', () => {});
    test.for(['a', 'b', 'c'])('%s', { tags: 'costly' }, () => {});
    describe('storms', { tags: 'costly' }, () => { test('d', () => {}); test('e', () => {}); });`,
  });
  const costly = ['a', 'b', 'c', 'storms > d', 'storms > e'];
  const passed: string[] = [];
  for (const STARLING_SAMPLE of cycle) {
    const output = await run({ STARLING_SAMPLE });
    const ran = namesIn(output, /✓ faults\.test\.js > (.+?)(?: \d+ms)?$/gm);
    expect(namesIn(output, /^ {2}faults\.test\.js > (.+)$/gm)).toEqual(costly.filter((name) => !ran.includes(name)));
    passed.push(...ran);
  }
  expect(passed.toSorted()).toEqual([...costly, ...cycle.map(() => 'cheap')].toSorted());
});

test('a deadline leaves out other files on each turn and names them, but spares the guards and a run of everything', async () => {
  const names = ['a', 'b', 'c', 'd', 'e', 'privacy-canary'];
  const run = await createSuite(Object.fromEntries(names.map((name) => [name, "test('works', () => {});"])));
  const passedIn = (output: string) => namesIn(output, /✓ (.+)\.test\.js > works/g);
  const [past, future] = ['1', String(2 ** 40)];

  const late = await run({ STARLING_SAMPLE: '1', STARLING_DEADLINE: past });
  expect(passedIn(late)).toEqual(['privacy-canary']);
  expect(late).toContain('Left out because time ran out: 5 files\n  a.test.js\n');
  expect(passedIn(await run({ STARLING_SAMPLE: 'all', STARLING_DEADLINE: past })).toSorted()).toEqual(names);

  const one = passedIn(await run({ STARLING_SAMPLE: '1', STARLING_DEADLINE: future }));
  const other = passedIn(await run({ STARLING_SAMPLE: '7', STARLING_DEADLINE: future }));
  expect([one[0], one.toSorted(), other.toSorted()]).toEqual(['privacy-canary', names, names]);
  expect(one).not.toEqual(other);
});
