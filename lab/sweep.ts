import { readFile, readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { mergeLatencies } from './merge-results.ts';
import type { LabResult } from './run.ts';
import { exitCodes, judge, takenByOthers, worseExitCode } from './verdict.ts';

interface Variant {
  readonly argv: readonly string[];
  /** The values that distinguish this run, such as `loss 5, delay 100`. */
  readonly name: string;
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

export interface VariantResult {
  readonly name: string;
  readonly result: LabResult;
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
    if (variants.length > 1) console.error(`\n${index + 1} of ${variants.length}: ${name}`);
    const runFolder = join(folder, String(index + 1));
    if (run !== undefined) {
      await rm(runFolder, { recursive: true, force: true });
      worst = worseExitCode(worst, await run([...argv, '--out', runFolder]));
    }
    const latest = (await readdir(runFolder).catch(() => [])).toSorted().at(-1);
    if (latest !== undefined) {
      results.push({ name, result: JSON.parse(await readFile(join(runFolder, latest, 'result.json'), 'utf8')) as LabResult });
      await onResult(results);
    }
    if (worst === exitCodes['stopped early']) break;
  }
  return worst;
}

/** Runs every variant and writes a summary table. */
export async function runSweep(variants: readonly Variant[], { out, run }: { out: string; run: RunLab }): Promise<number> {
  const folder = join(out, `sweep-${new Date().toISOString().slice(0, 19).replaceAll(/[:T]/g, '-')}`);
  const table = join(folder, 'README.md');
  let count = 0;
  const code = await runVariants(variants, {
    folder,
    run,
    async onResult(all) {
      await writeFile(table, tableOf(all));
      count = all.length;
    },
  });
  if (count > 0) console.log(`Results of ${count} of ${variants.length} runs: ${table}`);
  return code;
}

const head = [
  '',
  'responses per second',
  'p50, ms',
  'p99, ms',
  'delivery p50, ms',
  'delivery p99, ms',
  'errors',
  'client lag p99, ms',
  'invariants',
];

const unreliable = 'unreliable';

function rowOf({ name, result }: VariantResult): string[] {
  const { whole, seconds, clientLateP99 } = result.load;
  const all = mergeLatencies(Object.values(whole.operations));
  const errors = Object.values(whole.errors).reduce((sum, count) => sum + count, 0);
  const verdict = judge(result);
  const isUnreliable = takenByOthers(result) !== undefined;
  const latency = (ms: number) => (isUnreliable ? `${ms} (${unreliable})` : ms);
  const pushes = whole.pushes.count === 0 ? ['', ''] : [whole.pushes.p50, whole.pushes.p99].map(latency);
  return [
    name,
    (all.count / seconds).toFixed(0),
    latency(all.p50),
    latency(all.p99),
    ...pushes,
    errors,
    clientLateP99,
    verdict === 'held' ? verdict : verdict.toUpperCase(),
  ].map(String);
}

function tableOf(all: readonly VariantResult[]): string {
  const { about } = all.at(-1)!.result;
  const rows = all.map(rowOf);
  const line = (row: readonly string[]) => `| ${row.join(' | ')} |`;
  const numbers = {
    clients: `${about.clients} users`,
    hosts: `${about.hosts} client hosts`,
    rate: `${about.rate} actions per second offered`,
    duration: `${about.seconds} s`,
    seed: `seed ${about.seed}`,
  };
  const isSame = (option: string) => !rows.some(([name = '']) => name.includes(`${option} `));
  const run = Object.entries(numbers)
    .flatMap(([option, text]) => (isSame(option) ? [text] : []))
    .join(', ');
  return [
    `# ${new Set(rows.map(([name]) => name!.split(',')[0])).has(about.scenario) ? 'Runs side by side' : `${about.scenario}: ${about.says}`}`,
    '',
    `${run}. ${about.at.slice(0, 10)}, ${about.machine}, commit ${about.commit}.`,
    '',
    line(head),
    line(head.map(() => '---')),
    ...rows.map(line),
    '',
    ...(rows.flat().some((cell) => cell.includes(unreliable))
      ? [`"${unreliable}": other programs kept the machine busy during the run.`, '']
      : []),
  ].join('\n');
}
