import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { chart } from './chart.ts';
import { machine } from './harness.ts';
import type { Result, Run } from './harness.ts';
import { findInput, readTexts } from './input.ts';
import { parseOptions, usage } from './options.ts';
import type { Options } from './options.ts';
import { runScenario, defaultScenarios } from './scenarios.ts';
import { fullSizes, quickSizes } from './sizes.ts';
import { createTestbed } from './testbed.ts';
import { createProgress, table } from './table.ts';
import { allResults } from './results-page.ts';

const results = fileURLToPath(new URL('results', import.meta.url));

process.exitCode = await main(process.argv.slice(2));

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
  const environment = machine();
  const { found, failed, label } = await measure(options);
  if (found.length > 0) process.stdout.write(`${table(found, environment, label)}\n`);
  // A partial run must not overwrite the published results.
  const isComplete = !options.quick && defaultScenarios.every((name) => options.scenarios.includes(name));
  const folder = options.out ?? (isComplete ? results : undefined);
  const run: Run = { machine: environment, data: label, results: found };
  if (folder !== undefined && found.length > 0) await writeResults(folder, run);
  return failed ? 1 : 0;
}

async function measure(options: Options): Promise<{ found: readonly Result[]; failed: boolean; label: string }> {
  const sizes = options.quick ? quickSizes : fullSizes;
  const folder = await mkdtemp(join(tmpdir(), 'starling-bench-'));
  const progress = createProgress();
  try {
    const input = await findInput({
      data: options.data,
      generatedUsers: sizes.generatedUsers,
      folder,
      generate: options.quick && options.data === undefined,
    });
    const testbed = createTestbed({
      sizes,
      against: options.against,
      busyDay: options.busyDay,
      input,
      folder,
      texts: await readTexts(input, 1_000),
      progress: (text) => progress.show(text),
    });
    const found: Result[] = [];
    let failed = false;
    // The children exit too, when their IPC channel closes.
    const onInterrupt = () => process.exit(130);
    process.once('SIGINT', onInterrupt);
    try {
      for (const name of options.scenarios) {
        try {
          found.push(...(await runScenario(name, testbed)));
        } catch (cause) {
          failed = true;
          progress.clear();
          process.stderr.write(`${name}: ${cause instanceof Error ? (cause.stack ?? cause.message) : String(cause)}\n`);
        }
      }
    } finally {
      process.off('SIGINT', onInterrupt);
      await testbed.close();
      progress.clear();
    }
    return { found, failed, label: input.label };
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

async function writeResults(folder: string, run: Run): Promise<void> {
  await mkdir(folder, { recursive: true });
  await writeFile(join(folder, 'results.json'), `${JSON.stringify(run, undefined, 2)}\n`);
  await writeFile(join(folder, 'results.md'), allResults(run));
  await writeFile(join(folder, 'results.svg'), chart(run.results, run.machine, run.data));
  process.stdout.write(`\n${folder}: results.json, results.md, results.svg\n`);
}
