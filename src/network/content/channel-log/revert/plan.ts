import type { UserId } from '../../../../events/ids.ts';
import type { RevertResult } from '../events.ts';

/** One change of a subject. The table `channel_log` describes the fields. */
export interface Action {
  readonly place: string;
  readonly at: number | null;
  readonly actorId: UserId | null;
  readonly userId: UserId | null;
  readonly before: string | null;
  readonly after: string | null;
  readonly undoes: number | null;
}

export interface Request {
  readonly managerId: UserId;
  /** Milliseconds since the epoch. */
  readonly since: number;
  /** Those whom the manager let in or invited stay. */
  readonly keepsAdmissions: boolean;
  readonly place: string;
}

/** The subject is to return to its state before `first`. */
export interface Step {
  readonly targetId: string;
  readonly first: Action;
  readonly last: Action;
  /** The change that had led to that state, if it is known. */
  readonly previous: Action | undefined;
  readonly undoes: number;
}

/** `UNCHANGED`: the subject needs no change, and is left out of the results. */
export type Outcome = RevertResult['outcome'] | 'UNCHANGED';

/**
 * Returns what remains to be done about a subject, or else its outcome. A revert takes back only the manager's actions at the end of the
 * history. Actions that were taken back before do not count, so two managers who changed the same subject can be reverted in turn.
 */
export function planStep(
  targetId: string,
  history: readonly Action[],
  { managerId, since, place, keepsAdmissions }: Request,
): Step | Outcome {
  const isLater = (action: Action) => Number(action.place) > Number(place);
  const isCovered = ({ actorId, at }: Action) => actorId === managerId && at! >= since;
  const standing: Action[] = [];
  for (const action of history.filter((each) => !isLater(each))) {
    if (action.undoes === null) standing.push(action);
    else standing.splice(-action.undoes);
  }
  const later = history.filter(isLater);
  if (later.some(({ undoes }) => undoes !== null)) return 'REVERTED';
  if (keepsAdmissions) dropAdmission(standing, isCovered);
  if (!standing.some(isCovered)) return 'UNCHANGED';
  const start = findStart(standing, isCovered);
  const [first, last] = [standing[start], later.at(-1) ?? standing.at(-1)!];
  const isBack = ({ before }: Action) => before !== null && before === last.after;
  if (first === undefined || later.length > 0) return isBack(standing.find(isCovered)!) ? 'UNCHANGED' : 'SUPERSEDED';
  return isBack(first) ? 'UNCHANGED' : { targetId, first, last, previous: standing[start - 1], undoes: standing.length - start };
}

export const isOutside = (role: string | null): role is 'NONE' | 'REQUESTED' | 'INVITED' =>
  role === 'NONE' || role === 'REQUESTED' || role === 'INVITED';

const isAdmission = ({ before, after }: Action): boolean =>
  isOutside(before) && (after === 'INVITED' || after === 'MEMBER' || after === 'MANAGER');

/**
 * Removes the history up to the manager's last admission of an outsider. If that also made a manager, the promotion remains. Someone whose ban
 * the manager had lifted was no outsider.
 */
function dropAdmission(standing: Action[], isCovered: (action: Action) => boolean): void {
  const at = standing.findLastIndex((action) => isCovered(action) && isAdmission(action));
  if (at < 0) return;
  const untilThen = standing.slice(0, at + 1);
  if (!isOutside(untilThen[findStart(untilThen, isCovered)]!.before)) return;
  const admission = standing[at]!;
  standing.splice(0, at + 1, ...(admission.after === 'MANAGER' ? [{ ...admission, before: 'MEMBER' }] : []));
}

const isDemotionOrUnban = ({ before, after }: Action): boolean =>
  (before === 'MANAGER' && after === 'MEMBER') || (before === 'BANNED' && after === 'NONE');

/**
 * Returns the index of the first action to take back, or -1. Demoting an intruder, or lifting a member's ban, only begins the revert by hand. It
 * is no decision that the intruder may stay, or that the member must stay out.
 */
function findStart(standing: readonly Action[], isCovered: (action: Action) => boolean): number {
  let start = -1;
  for (const [index, action] of standing.entries()) {
    if (isCovered(action)) start = start < 0 ? index : start;
    else if (!isDemotionOrUnban(action) || action.before === standing[start]?.before) start = -1;
  }
  return start;
}
