import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { meanCpu, otherPrograms } from '../cpu-meter.ts';
import { LabUsageError } from '../options.ts';
import { runVariants, variantsOf, type RunLab } from '../sweep.ts';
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
    const command = [page.command, ...changes].join(' ');
    console.error(`\n${page.title}: npm run lab -- ${command}`);
    const variants = variantsOf(command.split(' '));
    const code = await runVariants(variants, {
      folder: join(out, 'pages', name),
      run: argv.includes(oldRuns) ? undefined : run,
      async onResult(results) {
        assertIdle(Math.max(...results.map(({ result: { cpu, about } }) => meanCpu(cpu.slice(0, about.seconds))[otherPrograms] ?? 0)));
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
