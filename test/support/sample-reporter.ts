import type { Reporter, TestModule, Vitest } from 'vitest/node';
import { leftOutNote, runsFile, type Turn } from './sampler.ts';
import type { TestFile } from './suites.ts';

/** Names the files and tests that the sampler left out of a run. */
export class SampleReporter implements Reporter {
  readonly #turn: Turn;
  readonly #files: readonly TestFile[];
  #vitest!: Vitest;

  constructor(turn: Turn, files: readonly TestFile[]) {
    this.#turn = turn;
    this.#files = files;
  }

  onInit(vitest: Vitest): void {
    this.#vitest = vitest;
  }

  onTestRunEnd(modules: readonly TestModule[]): void {
    const suites = new Set(this.#vitest.projects.map(({ name }) => name));
    const files = this.#files.filter(({ path, suite }) => suites.has(suite) && !runsFile(this.#turn, path)).map(({ path }) => path);
    const tests = modules.flatMap(({ relativeModuleId, children }) =>
      [...children.allTests('skipped')]
        .filter((test) => (test.result() as { readonly note?: string }).note === leftOutNote)
        .map(({ fullName }) => `${relativeModuleId} > ${fullName}`),
    );
    if (files.length + tests.length === 0) return;
    const title = `Left out by the sampler: ${count(files, 'file')}, and ${count(tests, 'test')} of other files`;
    this.#vitest.logger.log([title, ...files.toSorted(), ...tests.toSorted()].join('\n  '));
  }
}

const count = ({ length }: readonly string[], noun: string): string => `${length} ${noun}${length === 1 ? '' : 's'}`;
