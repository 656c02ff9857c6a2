import { limits } from '../../config/limits.ts';
import type { RecordedCommit } from '../../events/event-log.ts';
import { isMigrated, isWrittenByRow } from '../../network/integration/migration/command-ids.ts';

/** A run of `starling import` or a migration, as inferred from its command ids. The times are those of the commits, not of the imported posts. */
export interface ImportRun {
  readonly firstCommit: number;
  readonly startedAt: number;
  endedAt: number;
  commits: number;
}

/** An erasure replaces the command id of a commit, but keeps the event that marks a migrated row. */
export function isImported(commit: RecordedCommit): boolean {
  return commit.metadata?.commandId.startsWith('import:') === true || isMigrated(commit) || isWrittenByRow(commit);
}

/** Adds the next commit of a log to the list of its most recent imports. */
export function trackImports(runs: ImportRun[], next: RecordedCommit): void {
  if (!isImported(next)) return;
  const { commit, time } = next;
  const last = runs.at(-1);
  if (last && Math.abs(time - last.endedAt) < limits.recoveryImportGapMs) {
    last.endedAt = time;
    last.commits += 1;
    return;
  }
  runs.push({ firstCommit: commit, startedAt: time, endedAt: time, commits: 1 });
  if (runs.length > limits.recoveryImportsShownMax) runs.shift();
}
