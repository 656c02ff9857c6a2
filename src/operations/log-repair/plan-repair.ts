import { userIdOf, userStreamOf } from '../../events/ids.ts';
import type { LogDescriptor } from '../../events/log-descriptor.ts';
import type { OperationContext } from '../runtime/context.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { asLog, commitsOf, fillGaps, type Commits } from './commits.ts';
import type { DamagedLog } from './damaged-log.ts';
import { findGaps } from './gaps.ts';
import { giveUp, type Loss } from './give-up/give-up.ts';
import { isStandInHandle } from './give-up/placeholders.ts';
import type { ReadModels } from './read-models.ts';
import { correctFlippedBit } from './remains.ts';
import { repeatErasures } from './repeat-erasures.ts';
import { findSharedEnd } from './shared-history.ts';
import { encodeStored } from '../../events/lmdb/format.ts';
import { eventTypes } from '../../network/events.ts';
import { findPossiblyErased, mayRecordErasure } from './give-up/possibly-erased.ts';

export interface RepairSources {
  readonly damaged: DamagedLog;
  /** Read only as far as needed. */
  readonly backups: AsyncIterable<OpenBackup> | Iterable<OpenBackup>;
  readonly readModels: ReadModels | undefined;
  /** The log's id before a restore that has not recorded its rewind yet. */
  readonly originalId?: string | undefined;
  readonly now: number;
}

export interface OpenBackup {
  /** The file, or the folder of the server that wrote the continuous backup. */
  readonly name: string;
  readonly log: Commits & Pick<DamagedLog, 'descriptor'>;
  /** Tells whose log it is, even if the descriptor is lost. */
  readonly isOfLog?: (id: string) => boolean;
  /** True if its site key is not this site's. */
  readonly hasOtherKey?: boolean;
  /** Frees its disk space early. */
  discard(): Promise<void>;
}

export interface RepairFindings {
  /** The number of commits that the log is known to have had. */
  readonly total: number;
  readonly backups: readonly BackupUse[];
  /** The commits in which one flipped bit was corrected. */
  readonly corrected: readonly number[];
  /** True if more commits may have followed. */
  readonly isEndInDoubt: boolean;
  /** True if nothing shows whether they did. The last lost commit then stands for them. */
  readonly isEndUnknown: boolean;
  /** Commits that a backup has, but that are given up because they may have been erased. */
  readonly withheld: readonly number[];
  /** Set if some commits have no sound copy. */
  readonly loss: Loss | undefined;
}

export interface BackupUse {
  readonly name: string;
  readonly taken: readonly number[];
  readonly problem: 'unreadable' | 'other-history' | undefined;
}

export interface RepairPlan {
  readonly commits: Commits;
  readonly descriptor: LogDescriptor;
  readonly findings: RepairFindings;
}

/**
 * Works out the repaired log, and writes nothing.
 * @throws {OperationFailed} if no source has the log's identity.
 */
export async function planRepair(sources: RepairSources, operation: OperationContext): Promise<RepairPlan> {
  const { damaged, readModels, now } = sources;
  const joined = await joinBackups(sources, operation);
  const { descriptor, backups, isEndInDoubt } = joined;
  if (descriptor === undefined)
    throw new OperationFailed(
      'LOG_UNREPAIRABLE',
      'the event log has lost its id, and no backup of this log was found: pass one with --from, or use "starling restore". Nothing was changed',
    );
  const corrected = joined.gaps.missing.flatMap((number) => correctFlippedBit(number, damaged.remainsOf(number)) ?? []);
  const known = fillGaps(joined.commits, commitsOf(corrected));
  // Only the read models can confirm where such a log ended. Without them, one unknown commit stands for whatever followed.
  const isEndUnknown = isEndInDoubt && !readModels?.last;
  const found = isEndUnknown ? { ...known, last: known.last + 1 } : known;
  const isComplete = corrected.length === joined.gaps.missing.length && !isEndUnknown;
  const evidence = { commits: found, damaged, descriptor, readModels, now };
  let { commits, loss } = isComplete ? { commits: found, loss: undefined } : await giveUp(evidence, operation);

  const offered = joined.backups.flatMap((backup) => backup.taken);
  const withheld = findPossiblyErased(offered, loss?.commits ?? [], found, joined.gaps, isEndUnknown);
  if (withheld.size > 0) {
    const at = (number: number) => (withheld.has(number) ? undefined : found.at(number));
    const remainsOf = (number: number) => (withheld.has(number) ? encodeStored(found.at(number)!, eventTypes) : damaged.remainsOf(number));
    ({ commits, loss } = await giveUp({ ...evidence, commits: { ...found, at }, damaged: { ...damaged, remainsOf } }, operation));
  }

  const taken = offered.filter((number) => !withheld.has(number));
  const hasLostErasure = loss?.types.has('ErasureStarted') || loss?.commits.some(mayRecordErasure);
  const lostErasure = hasLostErasure ? { cutoff: commits.last, deletedBy: Infinity, now } : undefined;
  return {
    commits: await repeatErasures({ commits, log: asLog(commits, descriptor), sound: damaged, taken, readModels, lostErasure }, operation),
    descriptor,
    findings: {
      total: found.last,
      backups,
      corrected: corrected.map(({ commit }) => commit),
      withheld: [...withheld].toSorted((a, b) => a - b),
      isEndInDoubt,
      isEndUnknown,
      loss,
    },
  };
}

async function joinBackups({ damaged, backups: candidates, readModels, originalId }: RepairSources, operation: OperationContext) {
  let commits: Commits = { last: Math.max(damaged.last, readModels?.last ?? 0), at: damaged.at };
  let gaps = await findGaps(commits, operation);
  let id = readModels && readModels.logId !== originalId ? readModels.logId : damaged.descriptor?.id;
  let descriptor = fitsUsers(damaged.descriptor, damaged) ? damaged.descriptor : undefined;
  const isEndInDoubt = !damaged.isEndCertain || commits.last > damaged.last;
  const backups: BackupUse[] = [];

  if (gaps.missing.length > 0 || isEndInDoubt || descriptor === undefined)
    for await (const { name, log: backup, isOfLog, hasOtherKey, discard } of candidates) {
      const isCopyOf = (logId: string) => logId === backup.descriptor?.id || (isOfLog?.(logId) ?? false);
      const hasSameId = id === undefined ? !hasOtherKey && backup.descriptor !== undefined : [id, originalId ?? id].some(isCopyOf);
      const shared = await findSharedEnd({ commits, gaps, damaged, backup, hasSameId }, operation);
      // If the log's end is certain, a longer backup belongs to a copy that went on without it.
      const last = isEndInDoubt ? shared : Math.min(shared, commits.last);
      const beyond = Array.from({ length: Math.max(0, last - commits.last) }, (_, index) => commits.last + 1 + index);
      const offered = [...gaps.missing, ...beyond].filter((number) => backup.at(number) !== undefined);
      const taken = offered.filter((number) => number <= last);
      const isForeign = shared === 0 || taken.length < offered.length;
      backups.push({ name, taken, problem: backup.last === 0 ? 'unreadable' : isForeign ? 'other-history' : undefined });
      if (shared > 0 && fitsUsers(backup.descriptor, backup)) descriptor ??= backup.descriptor;
      id ??= descriptor?.id;
      if (taken.length === 0) await discard();
      else {
        commits = fillGaps(commits, { last, at: (number) => (number <= last ? backup.at(number) : undefined) });
        gaps = await findGaps(commits, operation);
      }
      if (gaps.missing.length === 0 && descriptor && (!isEndInDoubt || (hasSameId && last >= commits.last))) break;
    }
  return { commits, gaps, backups, isEndInDoubt, descriptor: descriptor && { ...descriptor, id: id ?? descriptor.id } };
}

/** The ids of users derive from the namespace, so a registration shows whether the stored one is damaged. */
function fitsUsers(descriptor: LogDescriptor | undefined, commits: Commits): boolean {
  if (descriptor === undefined) return false;
  for (let number = 1; number <= commits.last; number += 1) {
    const commit = commits.at(number);
    const event = commit?.events[0];
    if (event?.type === 'UserRegistered' && !isStandInHandle(event.handle, commit!.stream))
      return commit!.stream === userStreamOf(userIdOf(event.handle, descriptor.namespace));
  }
  return true;
}
