import { vi } from 'vitest';
import type { DraftEdition } from '../../src/events/editions.ts';
import type { RecordedCommit } from '../../src/events/event-log.ts';
import { compareLiveData } from '../../src/operations/erase/checks/compare-live-data.ts';
import { planErasure } from '../../src/operations/erase/planning/plan-erasure.ts';
import { systemClock } from '../../src/platform/clock.ts';
import { allCommits } from './editions.ts';
import { quietOperation as operation } from './moderated-site.ts';
import type { WholeSystem } from './whole-system.ts';

export const dayMs = 86_400_000;

/** Runs `work` with the clock of every node in this process set back. */
export async function daysAgo<Value>(days: number, work: () => Promise<Value>): Promise<Value> {
  const clock = vi.spyOn(systemClock, 'now').mockImplementation(() => Date.now() - Math.round(days * dayMs));
  return work().finally(() => clock.mockRestore());
}

/** Writes the commits to a draft edition. `check` compares it with the log up to `cutoff`. */
export async function draftOf(
  system: WholeSystem,
  commits: readonly RecordedCommit[],
  { now = Date.now(), cutoff = commits.length } = {},
): Promise<{ readonly draft: DraftEdition; readonly check: () => Promise<void> }> {
  const { log: original, readSide } = system.node;
  const draft = await original.editions!.begin();
  await draft.append(commits);
  await system.caughtUp();
  const comparison = { original, copy: draft.log, cutoff, now, database: readSide!.database, operation, pauseIfDue: async () => undefined };
  return { draft, check: () => compareLiveData(comparison) };
}

/** Plans an erasure without a grace period, and checks its draft. `now` moves only the appeal deadlines. */
export async function checkedErasure(system: WholeSystem, now = Date.now()) {
  const original = await allCommits(system.node.log);
  const plan = await planErasure(system.node.log, { cutoff: original.length, deletedBy: Date.now(), now }, { operation });
  const commits = original.map((commit) => plan.redact(commit));
  const { draft, check } = await draftOf(system, commits, { now });
  await check();
  return { plan, commits, draft };
}

/** Switches to a redacted log, but leaves the read models and caches as they are. */
export async function eraseLog(system: WholeSystem): Promise<void> {
  await (await checkedErasure(system)).draft.activate();
}
