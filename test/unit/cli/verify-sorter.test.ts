import { readdir } from 'node:fs/promises';
import { fc } from '../../support/fast-check.ts';
import { expect, test, vi } from 'vitest';
import { createFindings } from '../../../src/operations/verify/findings.ts';
import { createSorter } from '../../../src/operations/sort/sorter.ts';
import { createSpill } from '../../../src/operations/sort/spill.ts';
import { tempDir } from '../../support/temp-dir.ts';

const quiet = { signal: new AbortController().signal, report: () => undefined };
const text = fc.oneof(fc.string({ unit: 'binary' }), fc.constant('ä€\n\t😀'.repeat(1_000)));
const notes = fc.uniqueArray(fc.tuple(fc.constantFrom('a', 'a b', 'ab', 'é'), fc.oneof(fc.nat(200), fc.maxSafeNat()), text), {
  selector: ([, order]) => order,
  size: 'medium',
});

test.each(['on disk', 'without a disk'])('sorts records by subject and order across several merges %s', async (where) => {
  const [folder, onFull] = [await tempDir('sorted'), vi.fn<() => void>()];
  const spill = createSpill([`${folder}/missing`, ...(where === 'on disk' ? [folder] : [])], onFull);
  const property = fc.property(notes, async (given) => {
    const sorter = createSorter<string>({ ...quiet, spill, sizes: { recordsPerRun: 4, runsPerMerge: 3 } });
    for (const note of given) sorter.add(...note);
    const groups: unknown[][] = [];
    await sorter.drain('notes', (subject) => {
      const group: unknown[] = [];
      return { take: (note, order) => void group.push([subject, order, note]), end: () => void groups.push(group) };
    });
    const subjects = [...new Set(given.map(([subject]) => subject))].toSorted();
    expect(groups).toEqual(subjects.map((subject) => given.filter(([own]) => own === subject).toSorted((a, b) => a[1] - b[1])));
  });
  await fc.assert(property, { numRuns: 15 });
  expect(await readdir(folder)).toEqual([]);
  expect(onFull).toHaveBeenCalledTimes(where === 'on disk' ? 0 : 1);
  spill.close();
});

test('reports the earliest commits as examples, regardless of discovery order', () => {
  const findings = createFindings(2);
  for (const commit of [5, 9, 2, 7]) findings.addFault('brokenChains', `commit ${commit}`, commit);
  expect(findings.report().faults).toMatchObject([{ count: 4, examples: ['commit 2', 'commit 5'] }]);
});
