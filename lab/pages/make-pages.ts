import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { meanCpu, otherPrograms } from '../cpu-meter.ts';
import { LabUsageError } from '../options.ts';
import type { LabResult } from '../run.ts';
import { planRuns, readLatestResult, runVariants, type RunLab } from '../sweep.ts';
import { exitCodes, worseExitCode } from '../verdict.ts';
import { celebrity } from './celebrity.ts';
import { lines } from './lines.ts';
import { original } from './original.ts';
import { writeLabPage, type LabPage, type PageResults } from './page.ts';
import { partitions } from './partitions.ts';
import { scaleOut } from './scale-out.ts';
import { thousand } from './thousand.ts';

export const labPages: Readonly<Record<string, LabPage>> = { original, thousand, 'scale-out': scaleOut, lines, partitions, celebrity };

/** Regenerates pages from saved results without running the experiments. */
const oldRuns = '--old-runs';

/** The CPU limit for other programs, in cores. Readers expect published figures to come from an idle machine. */
const othersMax = 0.2;
/** If this many attempts at one run are disturbed, the machine is unlikely to become idle. */
const attemptsMax = 3;

export interface PagePorts {
  readonly out: string;
  readonly docs: string;
  readonly run: RunLab;
  /** Measures the cores that other programs are using. */
  takenByOthers(): Promise<number>;
}

/**
 * Runs the experiments for the named pages, or for all, and writes the pages. Resolves with the worst exit code.
 * @throws if the machine is busy.
 */
export async function makePages(argv: readonly string[], { out, docs, run, takenByOthers }: PagePorts): Promise<number> {
  const given = argv.filter((word) => word !== oldRuns);
  const end = given.findIndex((word) => word.startsWith('-'));
  const [names, changes] = end === -1 ? [given, []] : [given.slice(0, end), given.slice(end)];
  const unknown = names.find((name) => !Object.hasOwn(labPages, name));
  if (unknown !== undefined) throw new LabUsageError(`there is no page "${unknown}": choose one of ${Object.keys(labPages).join(', ')}`);
  await mkdir(docs, { recursive: true });
  let worst = 0;
  for (const [name, page] of Object.entries(labPages)) {
    if (names.length > 0 && !names.includes(name)) continue;
    const assertIdle = (taken: number) => {
      if (taken <= othersMax) return;
      const again = ['npm run lab -- pages', name, ...changes].join(' ');
      throw new Error(
        `${join(docs, `${name}.md`)} was not written: other programs used ${taken.toFixed(1)} cores, and the limit is ${othersMax}. Stop them, then run "${again}".`,
      );
    };
    if (!argv.includes(oldRuns)) assertIdle(await takenByOthers());
    const commands = page.commands.map((command) => [command, ...changes].join(' '));
    for (const command of commands) console.error(`\n${page.title}: npm run lab -- ${command}`);
    const variants = planRuns(...commands.map((command) => command.split(' ')));
    const code = await runVariants(variants, {
      folder: join(out, 'pages', name),
      run: argv.includes(oldRuns) ? undefined : repeatIfDisturbed(run),
      async onResult(results) {
        assertIdle(Math.max(...results.map(({ result }) => othersDuring(result))));
        // A page based on incomplete runs would be misleading.
        if (results.length < variants.length || results.some(({ result }) => result.stoppedEarly)) return;
        const { text, chart, table } = writeLabPage(name, { page, changes: changes.join(' '), results: results as PageResults });
        await writeFile(join(docs, `${name}.md`), text);
        await writeFile(join(docs, `${name}.svg`), `${chart}\n`);
        await writeFile(join(docs, `${name}.csv`), `${table}\n`);
        console.error(`Wrote ${join(docs, `${name}.md`)}`);
      },
    });
    worst = worseExitCode(worst, code);
    if (worst === exitCodes['stopped early']) break;
  }
  return worst;
}

const othersDuring = ({ cpu, about }: LabResult) => meanCpu(cpu.slice(0, about.seconds))[otherPrograms] ?? 0;

/** Keeps a brief disturbance from wasting all runs of a page. A failed run is never repeated, because that would hide the failure. */
function repeatIfDisturbed(run: RunLab): RunLab {
  return async (argv) => {
    for (let attempt = 1; ; attempt++) {
      const code = await run(argv);
      const result = await readLatestResult(argv[argv.lastIndexOf('--out') + 1]!);
      if (code !== exitCodes.held || result === undefined || othersDuring(result) <= othersMax || attempt === attemptsMax) return code;
      console.error('Repeating this run, because other programs kept the machine busy.');
    }
  };
}
