import { readFile, readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { LabUsageError, readOptions } from './options.ts';
import { inAlternatingOrder, type Variant, type VariantResult } from './repeats.ts';
import type { LabResult } from './run.ts';
import { sweepReportOf } from './sweep-report.ts';
import { exitCodes, worseExitCode } from './verdict.ts';

/**
 * Returns all runs of the commands in order. Each round covers every command, and the arguments of each run describe only that run.
 * @throws {LabUsageError} if the options of any run are invalid.
 */
export function planRuns(...commands: readonly (readonly string[])[]): readonly Variant[] {
  const variants = commands.flatMap(variantsOf);
  const [rounds = 1, ...others] = new Set(variants.map((variant) => readOptions(variant.argv)?.repeat));
  if (others.length > 0) throw new LabUsageError('--repeat takes one number, not a list');
  return inAlternatingOrder(variants, rounds).map(({ name, argv }) => ({ name, argv: [...argv, '--repeat', '1'] }));
}

/** Expands comma-separated values, including scenarios, into one run per combination. */
export function variantsOf(argv: readonly string[]): readonly Variant[] {
  const at = argv.findIndex((word, index) => (index === 0 ? /^[\w-]+(?:,[\w-]+)+$/ : /^[\d.]+(?:,[\d.]+)+$/).test(word));
  if (at === -1) return [{ argv, name: '' }];
  const of = at === 0 ? '' : `${argv[at - 1]!.slice(2)} `;
  return argv[at]!.split(',').flatMap((value) =>
    variantsOf(argv.with(at, value)).map((rest) => ({
      argv: rest.argv,
      name: [`${of}${value}`, rest.name].filter(Boolean).join(', '),
    })),
  );
}

/** Runs the lab with these arguments, and resolves with its exit code. */
export type RunLab = (argv: readonly string[]) => Promise<number>;

/**
 * Runs the variants in sequence or, without `run`, loads their saved results. After each one, `onResult` receives all results so far. An
 * interrupted run ends the sweep. Resolves with the worst exit code.
 */
export async function runVariants(
  variants: readonly Variant[],
  { folder, run, onResult }: { folder: string; run: RunLab | undefined; onResult(all: readonly VariantResult[]): Promise<void> },
): Promise<number> {
  const results: VariantResult[] = [];
  let worst = 0;
  for (const [index, { argv, name }] of variants.entries()) {
    if (variants.length > 1) console.error(`\n${index + 1} of ${variants.length}${name && `: ${name}`}`);
    const runFolder = join(folder, String(index + 1));
    if (run !== undefined) {
      await rm(runFolder, { recursive: true, force: true });
      worst = worseExitCode(worst, await run([...argv, '--out', runFolder]));
    }
    const result = await readLatestResult(runFolder);
    if (result !== undefined) {
      results.push({ name, result });
      await onResult(results);
    }
    if (worst === exitCodes['stopped early']) break;
  }
  return worst;
}

/** `out` is the `--out` folder of a run. Returns undefined if the run wrote no result. */
export async function readLatestResult(out: string): Promise<LabResult | undefined> {
  const latest = (await readdir(out).catch(() => [])).toSorted().at(-1);
  return latest === undefined ? undefined : (JSON.parse(await readFile(join(out, latest, 'result.json'), 'utf8')) as LabResult);
}

/** Runs every variant and writes a report. */
export async function runSweep(variants: readonly Variant[], { out, run }: { out: string; run: RunLab }): Promise<number> {
  const folder = join(out, `sweep-${new Date().toISOString().slice(0, 19).replaceAll(/[:T]/g, '-')}`);
  const table = join(folder, 'README.md');
  let count = 0;
  const code = await runVariants(variants, {
    folder,
    run,
    async onResult(all) {
      for (const [file, content] of Object.entries(sweepReportOf(all))) await writeFile(join(folder, file), content);
      count = all.length;
    },
  });
  if (count > 0) console.log(`Results of ${count} of ${variants.length} runs: ${table}`);
  return code;
}
