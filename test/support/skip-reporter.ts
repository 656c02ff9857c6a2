import type { Reporter, TestModule, Vitest } from 'vitest/node';
import { expectedSkips } from '../expected-skips.ts';
import { lateNote, leftOutNote } from './sampler.ts';
import { isOutsideJourneys } from './suites.ts';

/** Says what was skipped and why. With STARLING_TEST_STRICT, a skip that is not expected fails the run. */
export class SkipReporter implements Reporter {
  #vitest!: Vitest;

  onInit(vitest: Vitest): void {
    this.#vitest = vitest;
  }

  onTestRunEnd(modules: readonly TestModule[]): void {
    const { config, logger } = this.#vitest;
    if (config.testNamePattern) return;
    // A failed setup also skips tests, and is reported as a failure already.
    const skips = modules.filter((module) => module.ok()).flatMap(skipsOf);
    for (const reason of new Set(skips.map((skip) => skip.reason))) {
      const files = skips.filter((skip) => skip.reason === reason).map(({ file }) => file);
      logger.log(`Skipped ${files.length} in ${[...new Set(files)].join(', ')}\n  ${reason}`);
    }
    const unexpected = skips.filter(({ isExpected }) => !isExpected).map(({ name }) => name);
    if (unexpected.length === 0 || !process.env['STARLING_TEST_STRICT']) return;
    logger.error(['\nThese tests were skipped, but are not listed in test/expected-skips.ts:', ...unexpected].join('\n  '));
    process.exitCode = 1;
  }
}

function skipsOf({ relativeModuleId: file, project, children }: TestModule) {
  return [...children.allTests('skipped')].flatMap((test) => {
    const { note } = test.result() as { readonly note?: string };
    if (note === leftOutNote || note === lateNote || isOutsideJourneys(project.name, test.tags)) return [];
    const name = `${file} > ${test.fullName}: ${note ?? ''}`;
    const expected = expectedSkips.find(({ pattern }) => pattern.test(name));
    // Without a note, the outermost name says what the test needs.
    return { file, name, isExpected: expected !== undefined, reason: expected?.reason ?? note ?? test.fullName.split(' > ')[0]! };
  });
}
