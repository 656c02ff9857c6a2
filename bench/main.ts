import { fileURLToPath } from 'node:url';
import { machine, type Result, type Run } from './harness.ts';
import { findInput, readTexts } from './input.ts';
import { parseOptions, usage, type Options } from './options.ts';
import { recordRun, writeRuns } from './record.ts';
import { runScenario } from './scenarios.ts';
import { fullSizes, quickSizes } from './sizes.ts';
import { createTestbed, type Testbed } from './testbed.ts';
import { createProgress, describeResult, describeRun } from './table.ts';
import { openWorkspace } from './workspace.ts';

const publishedFolder = fileURLToPath(new URL('results', import.meta.url));
const progress = createProgress();

const exitCode = await main(process.argv.slice(2));
// A failed scenario may have left a server or a socket that would keep this process alive.
process.stdout.write('', () => process.exit(exitCode));

/** Returns the exit code: 0 if all scenarios ran (whatever their verdicts), 1 if one failed, and 2 for invalid arguments. */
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
        if (options.out !== undefined) writeRuns(options.out, [run]);
        print(describeResult(result));
      }
      print(`${name} took ${Math.round((performance.now() - startedAt) / 1_000)} s\n`, process.stderr);
    } catch (cause) {
      failed.push(name);
      print(`${name} failed: ${cause instanceof Error ? (cause.stack ?? cause.message) : String(cause)}\n`, process.stderr);
      await testbed.reset();
    }
  }
  // A scenario that failed halfway keeps its earlier results.
  const complete = results.filter(({ scenario }) => !failed.includes(scenario));
  const isRecorded = options.record && complete.length > 0;
  if (isRecorded) recordRun(publishedFolder, { ...run, results: complete });
  for (const folder of [results.length > 0 && options.out, isRecorded && publishedFolder])
    if (folder) print(`${folder}: results.json, results.md, results.svg`);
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
