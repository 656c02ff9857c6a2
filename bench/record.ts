import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chart } from './chart.ts';
import { verdictOf, type Run } from './harness.ts';
import { allResults } from './results-page.ts';

/** Adds a run to the results in a folder. It replaces the earlier results of its own scenarios, and keeps all others. */
export function recordRun(folder: string, run: Run): void {
  const measured = new Set(run.results.map(({ scenario }) => scenario));
  const earlier = readRuns(folder).map((each) => ({ ...each, results: each.results.filter(({ scenario }) => !measured.has(scenario)) }));
  writeRuns(
    folder,
    [run, ...earlier].filter(({ results }) => results.length > 0),
  );
}

/** Newest first. */
export function readRuns(folder: string): readonly Run[] {
  const file = join(folder, 'results.json');
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as { runs: Run[] }).runs : [];
}

/** Writes synchronously, so that an interruption cannot leave a truncated file. */
export function writeRuns(folder: string, runs: readonly Run[]): void {
  const judged = runs.map((run) => ({ ...run, results: run.results.map((result) => ({ ...result, verdict: verdictOf(result) })) }));
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'results.json'), `${JSON.stringify({ runs: judged }, undefined, 2)}\n`);
  writeFileSync(join(folder, 'results.md'), allResults(runs));
  writeFileSync(join(folder, 'results.svg'), chart(runs));
}
