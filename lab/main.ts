import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { cp, mkdir, writeFile } from 'node:fs/promises';
import { freemem } from 'node:os';
import { join } from 'node:path';
import { loadScenario } from '../src/operations/load/load-scenario.ts';
import { systemClock } from '../src/platform/clock.ts';
import { UsageError } from '../src/config/usage-error.ts';
import { compareRuns } from './compare.ts';
import { measureOthers } from './cpu-meter.ts';
import { canLimitCpu, cpuLimitOf, limitedRoles } from './cpu-limit.ts';
import { LabUsageError, readOptions, usage, type LabOptions } from './options.ts';
import { folderOfRun, inOwnProcess, listenForStop } from './own-process.ts';
import { makePages } from './pages/make-pages.ts';
import { markdownOf, pageOf } from './report.ts';
import { runLab } from './run.ts';
import { planRuns, runSweep, variantsOf } from './sweep.ts';
import { exitCodes, judge, verdictOf } from './verdict.ts';

/**
 * Estimated memory per client host and for all servers. It is twice the use measured in the manual's exercise, because it grows with load.
 */
const [hostBytes, serverBytes] = [40 * 2 ** 20, 2 ** 30];

async function main(argv: readonly string[]): Promise<number> {
  if (argv[0] === 'compare') {
    const [, one, other] = argv;
    if (one === undefined || other === undefined) throw new LabUsageError('compare takes the folders of two runs');
    for (const line of await compareRuns([one, other])) console.log(line);
    return 0;
  }
  if (argv[0] === 'pages') {
    const takenByOthers = () => measureOthers(systemClock);
    return makePages(argv.slice(1), { out: 'lab-results', docs: 'docs/lab', run: (given) => main(given), takenByOthers });
  }
  const options = readOptions(variantsOf(argv)[0]!.argv);
  if (options === undefined) {
    console.log(usage);
    return argv.includes('--help') ? 0 : 2;
  }
  if (folderOfRun !== undefined) return run(options, folderOfRun);
  if (limitedRoles.some((role) => cpuLimitOf(options, role) !== undefined) && !canLimitCpu())
    throw new LabUsageError(
      'a CPU limit requires root and the cgroup CPU controller, and one of them is missing here: run without --cpu, --gateway-cpu and --actor-cpu',
    );
  if (options.network === 'mininet') checkMachine(options);
  // Validate everything now, so that an error does not surface after setup or in the last of ten runs.
  if (/[./]/.test(options.scenario)) await loadScenario(options.scenario, {}, options.clients);
  const variants = planRuns(argv);
  const start = (given: readonly string[]) => inOwnProcess(given, options.network);
  return variants.length === 1 ? start(argv) : runSweep(variants, { ...options, run: start });
}

/** Checks the prerequisites before anything is set up. */
function checkMachine({ hosts }: LabOptions): void {
  const alternative = 'or run without an emulated network: --network none';
  if (process.getuid?.() !== 0) throw new LabUsageError(`Mininet needs root: sudo npm run lab, ${alternative}`);
  const hasMininet = ['/usr/bin/mnexec', '/usr/bin/python3'].every(existsSync);
  if (!hasMininet)
    throw new LabUsageError(
      `Mininet is missing: apt-get install --no-install-recommends mininet iptables bridge-utils ethtool iputils-ping gcc libc6-dev curl, ${alternative}`,
    );
  const needed = serverBytes + hosts * hostBytes;
  if (needed > freemem())
    throw new LabUsageError(
      `${hosts} hosts and the servers need about ${gigabytes(needed)} GB of memory, but only ${gigabytes(freemem())} GB are free: lower --hosts`,
    );
}

async function run(options: LabOptions, files: string): Promise<number> {
  const signal = listenForStop();
  if (options.network === 'mininet') execFileSync('ip', ['link', 'set', 'lo', 'up']);
  const startMs = performance.now();
  const log = (line: string) => console.error(`[${String(Math.round((performance.now() - startMs) / 1_000)).padStart(4)} s] ${line}`);
  const result = await runLab(options, files, { signal, log });
  const name = `${result.about.at.slice(0, 19).replaceAll(/[:T]/g, '-')}-${options.scenario.replaceAll(/[^\w-]+/g, '')}`;
  const folder = join(options.out, name);
  await mkdir(folder, { recursive: true });
  await writeFile(join(folder, 'result.json'), JSON.stringify(result));
  await writeFile(join(folder, 'report.md'), markdownOf(result));
  await writeFile(join(folder, 'index.html'), pageOf(result));
  // Save the clients' records for debugging.
  if (result.verified?.sound === false) await cp(join(files, 'records'), join(folder, 'records'), { recursive: true });
  console.log(`${verdictOf(result)}\nReport: ${join(folder, 'index.html')}`);
  return exitCodes[judge(result)];
}

function gigabytes(bytes: number): string {
  return (bytes / 2 ** 30).toFixed(1);
}

main(process.argv.slice(2)).then(
  (code) => process.exit(code),
  (error: unknown) => {
    const isUsage = error instanceof LabUsageError || error instanceof UsageError;
    console.error(
      `lab: ${isUsage ? `${error.message}\nSee: npm run lab -- --help` : error instanceof Error ? error.message : String(error)}`,
    );
    process.exit(isUsage ? 2 : 1);
  },
);
