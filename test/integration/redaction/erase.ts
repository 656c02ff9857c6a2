import { decodeCommit, encodeCommit } from '../../../src/events/codec.ts';
import type { EventLog, RecordedCommit } from '../../../src/events/event-log.ts';
import { createMemoryLog } from '../../../src/events/memory-log.ts';
import { eventTypes } from '../../../src/network/events.ts';
import type { ErasureScope } from '../../../src/operations/erase/plan.ts';
import { planErasure } from '../../../src/operations/erase/planning/plan-erasure.ts';
import { seededRandom } from '../../../src/platform/random.ts';

export const operation = { signal: new AbortController().signal, report: () => undefined };

/** Returns the redacted commits as they are read back from storage. By default, no grace period or appeal period applies. */
export async function erase(commits: readonly RecordedCommit[], scope: Partial<ErasureScope> = {}) {
  const plan = await planErasure(
    await logOf(commits),
    { cutoff: commits.length, deletedBy: Infinity, now: Infinity, ...scope },
    { operation },
  );
  const redacted = commits.map((commit) => decodeCommit(encodeCommit(plan.redact(commit), eventTypes), commit.commit, eventTypes));
  return { plan, redacted };
}

export async function logOf(commits: readonly RecordedCommit[]): Promise<EventLog> {
  const log = createMemoryLog({ eventTypes, random: seededRandom(1) });
  for (const commit of commits) await log.append(commit.stream, await log.head(commit.stream), commit);
  return log;
}
