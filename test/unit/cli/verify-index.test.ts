import { expect, test } from 'vitest';
import { createFindings } from '../../../src/operations/verify/findings.ts';
import { createLogCheck } from '../../../src/operations/verify/log-check.ts';
import { createSpill } from '../../../src/operations/sort/spill.ts';
import type { ExpectedVersion } from '../../../src/events/event-log.ts';
import type { StreamName } from '../../../src/events/ids.ts';

const stream = 'user-a' as StreamName;
const headOf = (version: number, commit: number): ExpectedVersion => ({ version, position: { logId: 'log' as never, commit, index: 0 } });

/** Returns the findings for a log read up to commit 6. Commits 2 and 4 belong to the stream, and commit 5 is undecodable. */
async function findingsFor(head: ExpectedVersion | undefined): Promise<readonly string[]> {
  const findings = createFindings(5);
  const sorting = { spill: createSpill([]), signal: new AbortController().signal, report: () => undefined };
  const check = createLogCheck({ indexedHead: (name) => (name === stream ? head : undefined) }, findings, sorting);
  check.visit({ commit: 2, stream, firstVersion: 0, predecessor: null, time: 0, events: [{ type: 'CommandNoted' }] });
  check.visit({ commit: 4, stream, firstVersion: 1, predecessor: 2, time: 0, events: [{ type: 'CommandNoted' }] });
  check.undecodable(5, 'commit 5: is not JSON');
  check.visit({
    commit: 6,
    stream: 'user-b' as StreamName,
    firstVersion: 0,
    predecessor: null,
    time: 0,
    events: [{ type: 'CommandNoted' }],
  });
  await check.finish();
  return findings.report().faults.flatMap(({ kind, count }) => (count > 0 && kind !== 'undecodable' ? [kind] : []));
}

test('accepts an indexed stream head that matches, is missing, is ahead of the scan, or points to an undecodable commit', async () => {
  for (const head of [headOf(1, 4), undefined, headOf(2, 7), headOf(2, 5)]) expect(await findingsFor(head)).toEqual([]);
});

test('reports an indexed stream head that differs from the log', async () => {
  for (const head of [headOf(0, 2), headOf(0, 4), headOf(1, 3), headOf(1, 6), 'no-stream'] as const)
    expect(await findingsFor(head)).toEqual(['wrongEnds']);
});
