import { test, TestRunner } from 'vitest';
import { isGuard } from '../guard-files.ts';
import { lateNote, readDeadline } from './sampler.ts';

const deadline = readDeadline(process.env);

/** Starts no file after the deadline, except a guard. A skipped test takes the file's place, so that the reporters can name it. */
// oxlint-disable-next-line import/no-default-export -- Vitest loads a runner this way.
export default class DeadlineRunner extends TestRunner {
  override importFile(...[path, source]: Parameters<TestRunner['importFile']>): unknown {
    if (source !== 'collect' || Date.now() < deadline || isGuard(path)) return super.importFile(path, source);
    return test('the whole file', ({ skip }) => skip(lateNote));
  }
}
