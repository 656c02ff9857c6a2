import { FollowedSetting, type ReadableLog } from '../../model/settings/site-setting.ts';
import { NumericIds } from '../../../events/numeric-ids.ts';
import { rewindsStream } from '../../../events/ids.ts';

// However a site goes back in time, its log records a rewind. What must not happen twice reads it here, and need not know the cause.

export interface Rewind {
  readonly commit: number;
  /** Times are in milliseconds since the epoch. */
  readonly time: number;
  readonly resumedAt?: number;
}

const none: readonly Rewind[] = [];

/** Oldest first. */
export const rewinds = new FollowedSetting({
  stream: rewindsStream,
  events: ['SiteRewound', 'SiteResumed'],
  initial: none,
  untilLoaded: none,
  evolve: (all, [event], { commit, time }) =>
    event!.type === 'SiteRewound' ? [...all, { commit, time }] : all.map((rewind) => ({ resumedAt: time, ...rewind })),
});

/** Whether something that was planned in `commit` fell due in a lost period, in which it may have happened or been canceled. */
export function fellDueInLostTime(all: readonly Rewind[], commit: number, dueAt: number): boolean {
  return all.some((rewind) => commit < rewind.commit && dueAt <= (rewind.resumedAt ?? Infinity));
}

/** For use outside a gateway. */
export async function readNumericIds(log: ReadableLog): Promise<NumericIds> {
  return new NumericIds(log.id, (await rewinds.read(log)).value);
}
