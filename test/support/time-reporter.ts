import type { Reporter, TestModule, Vitest } from 'vitest/node';
import type { FileCost } from './measure-file.ts';

const slowestCount = 20;

interface MeasuredFile extends FileCost {
  readonly file: string;
  readonly project: string;
}

/** In CI, names the slowest files and those that exceed their share of the run. It never fails a run, because machines differ. */
export class TimeReporter implements Reporter {
  readonly #shares: Readonly<Record<string, number>>;
  #vitest!: Vitest;

  /** `shares` has the CPU seconds that one file may use, by project. */
  constructor(shares: Readonly<Record<string, number>>) {
    this.#shares = shares;
  }

  onInit(vitest: Vitest): void {
    this.#vitest = vitest;
  }

  onTestRunEnd(modules: readonly TestModule[]): void {
    if (!process.env['CI']) return;
    const files = modules.flatMap(measured).toSorted((a, b) => b.wallSeconds - a.wallSeconds);
    this.#list('The slowest files:', files.slice(0, slowestCount));
    for (const [project, share] of Object.entries(this.#shares))
      this.#list(
        `These files used more than their share of ${share} s of CPU time. See "Where a test belongs" in docs/contributing/testing.md:`,
        files.filter((file) => file.project === project && file.cpuSeconds > share),
      );
  }

  #list(title: string, files: readonly MeasuredFile[]): void {
    if (files.length === 0) return;
    const rows = files.map(({ file, wallSeconds, cpuSeconds }) => `${column(wallSeconds)}${column(cpuSeconds)}  ${file}`);
    this.#vitest.logger.log([title, '   wall s    CPU s', ...rows, ''].join('\n'));
  }
}

function measured(module: TestModule): MeasuredFile[] {
  const { cost } = module.meta();
  return cost ? [{ ...cost, file: module.relativeModuleId, project: module.project.name }] : [];
}

const column = (seconds: number): string => seconds.toFixed(1).padStart(9);
