import type { ChildProcess } from 'node:child_process';

const children = new Set<ChildProcess>();
process.once('exit', () => {
  for (const child of children) child.kill('SIGKILL');
});

/** Kills a child process when the test runner exits, so that a failed test cannot leak it. */
export function endWithRunner(child: ChildProcess): void {
  children.add(child);
  child.once('exit', () => children.delete(child));
}
