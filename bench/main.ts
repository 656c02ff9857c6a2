import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { chart } from './chart.ts';
import { machine, type Result, type Run } from './harness.ts';
import { findInput, readTexts } from './input.ts';
import { parseOptions, usage, type Options } from './options.ts';
import { runScenario, defaultScenarios } from './scenarios.ts';
import { fullSizes, quickSizes } from './sizes.ts';
import { createTestbed, type Testbed } from './testbed.ts';
import { createProgress, describeResult, describeRun } from './table.ts';
import { allResults } from './results-page.ts';
import { openWorkspace } from './workspace.ts';

const publishedFolder = fileURLToPath(new URL('results', import.meta.url));
const progress = createProgress();

const exitCode = await main(process.argv.slice(2));
// A failed scenario may have left a server or a socket that would keep this process alive.
process.stdout.write('', () => process.exit(exitCode));

/** Returns the exit code: 0 if all scenarios ran (even if targets were missed), 1 if one failed, and 2 for invalid arguments. */
async function main(argv: readonly string[]): Promise<number> {
  let options: Options;
  try {
    options = parseOptions(argv);
  } catch (cause) {
    process.stderr.write(`${(cause as Error).message}\n\n${usage}`);
    return 2;
  }
  if (options.help) {
    process.stdout.write(usage);
    return 0;
  }
  if (process.platform !== 'linux') {
    process.stderr.write('The benchmark reads CPU times from /proc: run it on Linux, or in a Linux container.\n');
    return 2;
  }
  return (await runScenarios(options)) ? 0 : 1;
}

/** Returns whether all scenarios succeeded. */
async function runScenarios(options: Options): Promise<boolean> {
  const testbed = await openTestbed(options);
  const results: Result[] = [];
  const run: Run = { machine: machine(), data: testbed.input.label, results };
  const failed: string[] = [];
  print(describeRun(run.machine, run.data));
  if (options.quick) print('A quick run only checks that the scenarios work. Ignore its figures.', process.stderr);
  for (const name of options.scenarios) {
    const startedAt = performance.now();
    try {
      for await (const result of await runScenario(name, testbed)) {
        results.push(result);
        if (options.out !== undefined) writeResults(options.out, run);
        print(describeResult(result));
      }
      print(`${name} took ${Math.round((performance.now() - startedAt) / 1_000)} s\n`, process.stderr);
    } catch (cause) {
      failed.push(name);
      print(`${name} failed: ${cause instanceof Error ? (cause.stack ?? cause.message) : String(cause)}\n`, process.stderr);
      await testbed.reset();
    }
  }
  // A run of selected scenarios must not overwrite the published results.
  const isComplete = !options.quick && options.only === undefined && defaultScenarios.every((name) => options.scenarios.includes(name));
  const folder = options.out ?? (isComplete ? publishedFolder : undefined);
  if (folder !== undefined && results.length > 0) {
    writeResults(folder, run);
    print(`${folder}: results.json, results.md, results.svg`);
  }
  if (failed.length > 0) print(`Failed scenarios: ${failed.join(', ')}`, process.stderr);
  return failed.length === 0;
}

async function openTestbed({ quick, data, against, only, busyDay }: Options): Promise<Testbed> {
  const sizes = quick ? quickSizes : fullSizes;
  const folder = openWorkspace();
  const input = await findInput({ data, generatedUsers: sizes.generatedUsers, folder, generate: quick && data === undefined });
  const texts = await readTexts(input, 1_000);
  return createTestbed({ sizes, against, only, busyDay, input, folder, texts, progress: (text) => progress.show(text) });
}

function print(text: string, stream: NodeJS.WriteStream = process.stdout): void {
  progress.clear();
  stream.write(`${text}\n`);
}

/** Writes synchronously, so that an interruption cannot leave a truncated file. */
function writeResults(folder: string, run: Run): void {
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'results.json'), `${JSON.stringify(run, undefined, 2)}\n`);
  writeFileSync(join(folder, 'results.md'), allResults(run));
  writeFileSync(join(folder, 'results.svg'), chart(run.results, run.machine, run.data));
}
