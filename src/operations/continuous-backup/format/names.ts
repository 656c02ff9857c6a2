import { createHash } from 'node:crypto';
import type { EventLog, RecordedCommit } from '../../../events/event-log.ts';
import type { BackupStore } from '../store/backup-store.ts';

// A location has a folder for each server that has written to it, which we call a series:
//
//   TIME-ID/server.json                        the site, and the process that writes the series
//           full/TIME_MARK/part-00001 …        an ordinary backup file without media, cut into parts
//                          media.gz            the ids of the site's media at that time
//                          backup.json         the checksums of the parts; without it, the folder does not count
//           commits/MARK_MARK.gz               the commits after the first mark, up to the second; small ones are merged later
//           state/TIME_MARK.gz                 the state tables
//           media/KE/KEY_SHA256_BYTES_TIME     a media file
//
// Only server.json is ever replaced. The other names depend on their content, so writers with different histories cannot overwrite each
// other's files, even on a store that has no locks or conditional writes.

/** Identifies a commit in one history. An erasure does not change it. */
export interface Mark {
  readonly commit: number;
  readonly hash: string;
}

export function markOf({ commit, stream, firstVersion, time }: RecordedCommit): Mark {
  return { commit, hash: createHash('sha256').update(`${stream} ${firstVersion} ${time}`).digest('hex').slice(0, 12) };
}

type Log = Pick<EventLog, 'id' | 'commitAt'>;

export async function markAt(log: Log, commit: number): Promise<Mark | undefined> {
  const found = await log.commitAt({ logId: log.id, commit, index: 0 });
  return found && markOf(found);
}

export const isInLog = async (log: Log, { commit, hash }: Mark): Promise<boolean> => (await markAt(log, commit))?.hash === hash;

export const markPattern = String.raw`\d{12}-[0-9a-f]{12}`;
export const formatMark = ({ commit, hash }: Mark): string => `${String(commit).padStart(12, '0')}-${hash}`;
export const parseMark = (text: string): Mark => ({ commit: Number(text.slice(0, 12)), hash: text.slice(13) });

/** ISO 8601 without colons, which some file systems refuse. */
export const timePattern = String.raw`\d{8}T\d{6}\.\d{3}Z`;
export const formatTime = (time: number): string => new Date(time).toISOString().replaceAll(/[-:]/g, '');
export const parseTime = (text: string): number => Date.parse(text.replace(/^(\d{4})(..)(..T..)(..)/, '$1-$2-$3:$4:'));

/** A full backup or a copy of the state tables. It was begun at `time`, and refers to no commit after `mark`. */
export interface Snapshot {
  /** `TIME_MARK` */
  readonly id: string;
  readonly time: number;
  readonly mark: Mark;
}

export const snapshotOf = (time: number, mark: Mark): Snapshot => ({ id: `${formatTime(time)}_${formatMark(mark)}`, time, mark });

/** Sorts the newest first. The log decides, because a clock can be wrong. */
export const byNewest = (a: Snapshot, b: Snapshot): number => b.mark.commit - a.mark.commit || b.time - a.time;

/** Lists the files named FOLDER/TIME_MARK + `ending`, newest first. */
export async function listSnapshots(store: BackupStore, folder: string, ending: string): Promise<Snapshot[]> {
  const pattern = new RegExp(`^${folder}/(${timePattern})_(${markPattern})(.*)$`);
  const found: Snapshot[] = [];
  for await (const name of store.list(`${folder}/`)) {
    const [, time, mark, rest] = pattern.exec(name) ?? [];
    if (rest === ending) found.push(snapshotOf(parseTime(time!), parseMark(mark!)));
  }
  return found.toSorted(byNewest);
}
