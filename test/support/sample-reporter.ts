import type { Reporter, TestCase, TestModule, Vitest } from 'vitest/node';
import { lateNote, leftOutNote, runsFile, type Turn } from './sampler.ts';
import type { TestFile } from './suites.ts';

/** Names the files and tests that the sampler or the deadline left out of a run. */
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
    const tests = skippedWith(leftOutNote, modules).map(({ module, fullName }) => `${module.relativeModuleId} > ${fullName}`);
    this.#list(`Left out by the sampler: ${count(files, 'file')}, and ${count(tests, 'test')} of other files`, files, tests);
    const late = skippedWith(lateNote, modules).map(({ module }) => module.relativeModuleId);
    this.#list(`Left out because time ran out: ${count(late, 'file')}`, late);
  }

  #list(title: string, ...groups: (readonly string[])[]): void {
    const names = groups.flatMap((group) => group.toSorted());
    if (names.length > 0) this.#vitest.logger.log([title, ...names].join('\n  '));
  }
}

function skippedWith(note: string, modules: readonly TestModule[]): TestCase[] {
  const skipped = modules.flatMap(({ children }) => [...children.allTests('skipped')]);
  return skipped.filter((test) => (test.result() as { readonly note?: string }).note === note);
}

const count = ({ length }: readonly string[], noun: string): string => `${length} ${noun}${length === 1 ? '' : 's'}`;
