import { OperationFailed } from '../runtime/operation-failed.ts';
import type { RepairFindings } from './plan-repair.ts';

/** A backup, or one of its files, that a repair could not read. */
export interface Unread {
  /** Names it, and says why. */
  readonly problem: string;
  /** Set if it is merely out of reach: the numbers of the commits that it may have. */
  readonly mayHave?: { readonly after: number; readonly last: number };
}

export const anyCommit: Unread['mayHave'] = { after: 0, last: Infinity };

/**
 * What is merely out of reach must not lead to giving up its commits, or to a log that ends before them.
 * @throws {OperationFailed}
 */
export function requireReachable(unread: readonly Unread[], { loss, isEndInDoubt, total }: RepairFindings): void {
  const lost = loss?.commits.map(({ commit }) => commit) ?? [];
  const needed = unread.filter(
    ({ mayHave }) =>
      mayHave && ((isEndInDoubt && mayHave.last > total) || lost.some((number) => mayHave.after < number && number <= mayHave.last)),
  );
  if (needed.length > 0) throw outOfReach(needed);
}

export function outOfReach(unread: readonly Unread[]): OperationFailed {
  const list = [...new Set(unread.map(({ problem }) => `\n  ${problem}`))].join('');
  return new OperationFailed(
    'BACKUP_UNAVAILABLE',
    `a backup that cannot be read may have what the log lacks. Make it available. If it is lost too, leave it out of --from, or set STARLING_BACKUP_TO to none. Nothing was changed.${list}`,
  );
}
