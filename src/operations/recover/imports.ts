import { limits } from '../../config/limits.ts';
import type { RecordedCommit } from '../../events/event-log.ts';
import { isMigrated } from '../../network/integration/migration/command-ids.ts';

/** A run of `starling import` or a migration, as inferred from its command ids. The times are those of the commits, not of the imported posts. */
export interface ImportRun {
  readonly firstCommit: number;
  readonly startedAt: number;
  endedAt: number;
  commits: number;
}

/** Adds the next commit of a log to the list of its most recent imports. */
export function trackImports(runs: ImportRun[], { commit, time, metadata }: RecordedCommit): void {
  if (!metadata?.commandId.startsWith('import:') && !isMigrated({ metadata })) return;
  const last = runs.at(-1);
  if (last && Math.abs(time - last.endedAt) < limits.recoveryImportGapMs) {
    last.endedAt = time;
    last.commits += 1;
    return;
  }
  runs.push({ firstCommit: commit, startedAt: time, endedAt: time, commits: 1 });
  if (runs.length > limits.recoveryImportsShownMax) runs.shift();
}
