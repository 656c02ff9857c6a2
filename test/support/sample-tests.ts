// A setup file that skips the tests with the tag `costly` when it is not their turn.
import { beforeEach, type RunnerTask } from 'vitest';
import { leftOutNote, readTurn, runsCostlyTest } from './sampler.ts';

const turn = readTurn(process.env);

beforeEach(({ task, skip }) => {
  if (!isCostly(task)) return;
  const index = testsOf(task.file).filter(isCostly).indexOf(task);
  skip(!runsCostlyTest(turn, task.file.name, index), leftOutNote);
});

const isCostly = ({ tags }: RunnerTask): boolean => tags?.includes('costly') ?? false;

const testsOf = (task: RunnerTask): RunnerTask[] => (task.type === 'suite' ? task.tasks.flatMap(testsOf) : [task]);
