import type { RunnerTask, RunnerTestFile } from 'vitest';
import { DefaultReporter, type TestCase, type TestModule, type TestModuleState } from 'vitest/node';
import { isOutsideJourneys } from './suites.ts';

/** Prints the failures with their console output, and the totals. A terminal also shows the progress. */
export class QuietReporter extends DefaultReporter {
  protected override printTestModule(module: TestModule): void {
    if (module.state() === 'failed') super.printTestModule(module);
  }

  protected override printTestCase(state: TestModuleState, test: TestCase): void {
    if (test.result().state === 'failed') super.printTestCase(state, test);
  }

  /** If no file matches, Vitest would list every file of every suite. */
  override onTestRunEnd(...outcome: Parameters<DefaultReporter['onTestRunEnd']>): void {
    const [modules, errors] = outcome;
    if (modules.length + errors.length > 0) return super.onTestRunEnd(...outcome);
    this.error('No test file of this suite matches. "npx vitest run FILTER" searches all suites.');
  }

  override reportTestSummary(files: RunnerTestFile[], errors: unknown[], leakCount: number): void {
    super.reportTestSummary(files.map(withoutOtherSuites), errors, leakCount);
  }
}

/** The tests beside a journey belong to the slow suite, so the totals of `npm test` do not count them as skipped. */
function withoutOtherSuites<Task extends RunnerTask>(task: Task): Task {
  if (task.type !== 'suite') return task;
  const tasks = task.tasks.filter((each) => each.type === 'suite' || !isOutsideJourneys(task.file.projectName, each.tags));
  return { ...task, tasks: tasks.map(withoutOtherSuites) };
}
