import { isDeepStrictEqual } from 'node:util';
import type { RecordedCommit } from '../../events/event-log.ts';
import { rewindsStream } from '../../events/ids.ts';
import { isRedacted } from '../../events/redaction.ts';
import type { OperationContext } from '../runtime/context.ts';
import { scan, type Commits } from './commits.ts';
import type { DamagedLog } from './damaged-log.ts';
import { endAfter, type Gaps } from './gaps.ts';
import { matchesRemains } from './remains.ts';

// The log id cannot tell whether a backup has the right commit: a restore changes the id, and a copied directory keeps it. But two logs
// never agree again once they have diverged, so a commit that both have vouches for all earlier ones.

interface Comparison {
  readonly commits: Commits;
  readonly gaps: Gaps;
  readonly damaged: Pick<DamagedLog, 'remainsOf' | 'heads'>;
  readonly backup: Commits;
  readonly hasSameId: boolean;
}

/** Returns the number of the last commit that may be taken from the backup. */
export async function findSharedEnd(comparison: Comparison, operation: OperationContext): Promise<number> {
  const { commits, gaps, damaged, backup, hasSameId } = comparison;
  let agreed = 0;
  let hasDiverged = false;
  let isInDoubt = false;
  /** The backup's first rewind after `agreed`, at which it may have left this log's history. */
  let theirRewind = Infinity;
  await scan(backup.last, 'comparing with the backup', operation, (number) => {
    const theirs = hasDiverged ? undefined : backup.at(number);
    if (theirs === undefined) return;
    const ours = commits.at(number);
    const next = gaps.links.get(number)?.next;
    const matches = ours ? isSameCommit(ours, theirs) : matchesRemains(theirs, damaged.remainsOf(number));
    if (ours ? !matches : next && (next.stream !== theirs.stream || next.firstVersion !== endAfter(theirs).length)) hasDiverged = true;
    else if (matches) [agreed, theirRewind, isInDoubt] = [number, Infinity, false];
    else if (matches === false) isInDoubt = true;
    else if (isRewind(theirs)) theirRewind = Math.min(theirRewind, number);
  });
  for (const { stream, commit } of damaged.heads())
    isInDoubt ||= commit > agreed && commits.at(commit) === undefined && (backup.at(commit)?.stream ?? stream) !== stream;
  if (isInDoubt) return agreed;
  if (hasSameId && !hasDiverged) return backup.last;
  if (agreed === 0) return 0;

  // The backup of a site that was later restored is valid until that restore.
  let following = agreed + 1;
  while (following <= commits.last && commits.at(following) === undefined) following += 1;
  const restore = findRewindAfter(agreed, comparison);
  if (restore === undefined || (hasDiverged && restore !== following)) return agreed;
  return Math.min(backup.last, restore - 1, theirRewind - 1);
}

const isRewind = ({ events }: RecordedCommit) => events[0].type === 'SiteRewound';

/** Returns undefined if the first one may be among the missing commits. */
function findRewindAfter(after: number, { commits, gaps }: Comparison): number | undefined {
  let first: number | undefined;
  for (let number = gaps.endOf(rewindsStream).commit; number > after;) {
    const commit = commits.at(number);
    if (commit === undefined) return undefined;
    if (isRewind(commit)) first = number;
    number = commit.predecessor ?? 0;
  }
  return first;
}

function isSameCommit(one: RecordedCommit, other: RecordedCommit): boolean {
  const unerasable = ({ stream, firstVersion, predecessor, time }: RecordedCommit) => [stream, firstVersion, predecessor, time];
  return isRedacted(one) || isRedacted(other) ? isDeepStrictEqual(unerasable(one), unerasable(other)) : isDeepStrictEqual(one, other);
}
