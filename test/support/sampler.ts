import { costlyFiles } from '../costly-files.ts';

// CI cannot run everything within its time limit, so costly files and costly tests take turns. STARLING_SAMPLE is the number of the turn.
// Each of them is sampled exactly once: a costly file runs whole, because two samplers in a row could exclude a test on every turn.

/** This many consecutive turns run everything. */
export const turnsPerCycle = costlyFiles.length;

/** The position in the cycle. Undefined if everything runs. */
export type Turn = number | undefined;

/** The note of a test that is skipped because it is not its turn. */
export const leftOutNote = 'runs on another turn';

/** The note of a file that is skipped because its suite has used up its time. */
export const lateNote = 'time ran out';

export function readTurn({ STARLING_SAMPLE: sample = '' }: NodeJS.ProcessEnv): Turn {
  if (sample === '' || sample === 'all') return undefined;
  if (!/^\d{1,15}$/.test(sample)) throw new Error(`STARLING_SAMPLE must be the number of a turn, or "all", and not "${sample}"`);
  return Number(sample) % turnsPerCycle;
}

/** When a suite starts its last file, in milliseconds since the epoch. A run of everything has no deadline. */
export function readDeadline(environment: NodeJS.ProcessEnv): number {
  const { STARLING_DEADLINE: seconds } = environment;
  return seconds === undefined || readTurn(environment) === undefined ? Infinity : Number(seconds) * 1_000;
}

/** `path` is from the root of the repository. */
export function runsFile(turn: Turn, path: string): boolean {
  return turn === undefined || (turnOfFile(path) ?? turn) === turn;
}

/** Whether a turn that runs the file at `path` also runs its `index`th test with the tag `costly`. */
export function runsCostlyTest(turn: Turn, path: string, index: number): boolean {
  if (turn === undefined || turnOfFile(path) !== undefined) return true;
  // Without an offset, the first turn would get the first costly test of every file.
  const offset = Buffer.from(path).reduce((sum, byte) => sum + byte, 0);
  return (offset + index) % turnsPerCycle === turn;
}

function turnOfFile(path: string): number | undefined {
  const turn = costlyFiles.findIndex((files) => files.some((name) => path === `test/${name}.test.ts`));
  return turn === -1 ? undefined : turn;
}
