import { afterEach, describe, expect, test, vi } from 'vitest';
import * as draftWriter from '../../src/events/lmdb/editions/draft-writer.ts';
import * as storedLog from '../../src/events/lmdb/stored-log.ts';
import { fixedSeeds, isOneSeed, seedsToRun } from '../support/seeds.ts';
import { simulateEditions } from './editions-world.ts';
import { allPass, firstFailure } from './seeds.ts';
import type { DiskMutant } from './simulated-disk.ts';

const seeds = seedsToRun(50);

afterEach(() => {
  vi.restoreAllMocks();
});

test(
  `switching editions under crashes loses no commit and restores no erased text: seeds from ${seeds[0]}`,
  { timeout: 400_000 + 1_000 * seeds.length },
  () => allPass('test/simulation/editions.test.ts', seeds, simulateEditions),
);

test('a seed reproduces its run', async () => {
  expect(await simulateEditions(seeds[0]!)).toEqual(await simulateEditions(seeds[0]!));
});

describe.skipIf(isOneSeed)('detects a switch that', () => {
  const violation = async (mutant?: DiskMutant) =>
    String((await firstFailure(fixedSeeds(100), (seed) => simulateEditions(seed, mutant)))?.error);
  const loss = /is lost|is missing/;

  test.each<[DiskMutant, RegExp]>([
    ['skips-the-directory-sync', /is lost|is missing|not erased/],
    ['continues-after-a-failed-sync', loss],
    ['keeps-the-journal', /not erased/],
  ])('%s', async (mutant, expected) => {
    expect(await violation(mutant)).toMatch(expected);
  });

  test.each<[string, Partial<storedLog.StoredLog>, RegExp]>([
    ['does not pause appends', { pauseAppends: (work) => work() }, loss],
    ['keeps cached commits', { reload: () => undefined }, /not erased/],
  ])('%s', async (_, changes, expected) => {
    const { createStoredLog } = storedLog;
    vi.spyOn(storedLog, 'createStoredLog').mockImplementation((...args) => ({ ...createStoredLog(...args), ...changes }));
    expect(await violation()).toMatch(expected);
  });

  test('does not copy the latest commits', async () => {
    const { createDraftWriter } = draftWriter;
    const changes = { lag: () => 0, catchUp: () => Promise.resolve() };
    vi.spyOn(draftWriter, 'createDraftWriter').mockImplementation((...args) => ({ ...createDraftWriter(...args), ...changes }));
    expect(await violation()).toMatch(loss);
  });
});
