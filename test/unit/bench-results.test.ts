import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { atLeast, atMost, machine, spreadOf, verdictOf, type Result, type Run, type Target } from '../../bench/harness.ts';
import { parseOptions } from '../../bench/options.ts';
import { readRuns, recordRun } from '../../bench/record.ts';
import { describeResult } from '../../bench/table.ts';
import { tempDir } from '../support/temp-dir.ts';

const resultOf = (scenario: string, rounds: readonly number[], target?: Target): Result => ({
  scenario,
  title: scenario,
  measured: spreadOf(rounds),
  unit: 'x',
  notes: [],
  ...(target && { target }),
});
const runOf = (commit: string, ...results: Result[]): Run => ({ machine: { ...machine(), commit }, data: `data of ${commit}`, results });

test.each([
  [[1.3, 1.4, 1.5], atLeast(1.25), 'reached'],
  [[1.25, 1.4], atLeast(1.25), 'reached'],
  [[1.2, 1.4, 1.5], atLeast(1.25), 'undecided'],
  [[1, 1.1, 1.3], atLeast(1.25), 'undecided'],
  [[1, 1.2], atLeast(1.25), 'missed'],
  [[1, 1.2], atMost(1.2), 'reached'],
  [[1, 1.1, 1.3], atMost(1.2), 'undecided'],
  [[1.3], atMost(1.2), 'missed'],
  [[0], atMost(0), 'reached'],
  [[1], atMost(0), 'missed'],
  [[-0.1, 0.2], atMost(1), 'reached'],
  [[1], undefined, undefined],
])('the rounds %j with the target %j are %s', (rounds, target, verdict) => {
  expect(verdictOf(resultOf('home', rounds, target))).toBe(verdict);
});

test('the terminal, the table, the JSON file and the chart all say that a result is undecided', async () => {
  const [folder, result] = [await tempDir('bench-results'), resultOf('home', [0.9, 1.1, 1.2], atLeast(1))];
  recordRun(folder, runOf('a', result));
  const read = (name: string) => readFile(join(folder, name), 'utf8');
  expect(describeResult(result)).toContain('undecided');
  expect(await read('results.md')).toContain('| ≥ 1 | undecided |');
  expect(await read('results.json')).toContain('"verdict": "undecided"');
  expect(await read('results.svg')).toContain('(at least 1), undecided');
});

test('recording a scenario replaces its results, and the others keep their own commit and data set', async () => {
  const folder = await tempDir('bench-results');
  recordRun(folder, runOf('a', resultOf('traffic', [1]), resultOf('traffic', [2]), resultOf('home', [3])));
  recordRun(folder, runOf('b', resultOf('traffic', [4])));
  recordRun(folder, runOf('c', resultOf('traffic', [5])));
  expect(readRuns(folder)).toMatchObject([
    { machine: { commit: 'c' }, results: [{ scenario: 'traffic', measured: { median: 5 } }] },
    { machine: { commit: 'a' }, results: [{ scenario: 'home' }] },
  ]);
  expect(await readFile(join(folder, 'results.md'), 'utf8')).toMatch(
    /commit c\s+`npm run bench -- traffic` on data of c[^]*commit a\s+`npm run bench -- home` on data of a/,
  );
});

test.each([
  ['', true],
  ['traffic --record', true],
  ['traffic', false],
  ['--quick', false],
  ['--out elsewhere', false],
])('the arguments "%s" update the published results: %s', (line, record) => {
  expect(parseOptions(line.split(' ').filter(Boolean)).record).toBe(record);
});

test.each([
  ['traffic --record --quick', '--record needs complete runs'],
  ['traffic --record --only like', '--record needs complete runs'],
  ['million --record', '--record needs complete runs'],
  ['traffic --only likes', '--only: choose from mix, home'],
  ['home --only like', 'use --only with traffic or compare'],
])('rejects "%s"', (line, message) => {
  expect(() => parseOptions(line.split(' '))).toThrow(message);
});
