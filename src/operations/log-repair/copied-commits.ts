import { readSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { limits } from '../../config/limits.ts';
import { decodeCommit } from '../../events/codec.ts';
import { eventTypes } from '../../network/events.ts';
import { LargeMap } from '../../platform/collections/large-collections.ts';
import { findChains } from '../continuous-backup/format/chains.ts';
import { listSegments, readAhead, readSegment, segmentName, type Segment } from '../continuous-backup/format/segments.ts';
import { explainNewer } from '../continuous-backup/read/commits.ts';
import type { ContinuousBackup } from '../continuous-backup/read/location.ts';
import { UnreadableFile } from '../continuous-backup/store/backup-store.ts';
import type { OperationContext } from '../runtime/context.ts';
import type { Commits } from './commits.ts';
import { anyCommit, type Unread } from './unread-backups.ts';

/** The commits of a continuous backup's segments, which wait in a scratch file. */
export interface CopiedCommits extends Commits {
  close(): Promise<void>;
}

interface Download {
  /** The commits up to this number are not needed. */
  readonly after: number;
  readonly path: string;
  /** The problem begins with the file's name inside the series. */
  readonly onUnread: (unread: Unread) => void;
}

/** Reads every sound segment, whatever lies between them. */
export async function downloadCommits(backup: ContinuousBackup, download: Download, operation: OperationContext): Promise<CopiedCommits> {
  const file = await open(download.path, 'w+', 0o600);
  const places = new LargeMap<number, readonly [start: number, bytes: number]>();
  let [size, last] = [0, 0];
  try {
    for await (const [{ after }, lines] of readSoundSegments(backup, download, (number) => places.get(number) !== undefined)) {
      operation.signal.throwIfAborted();
      for (const [index, line] of lines.entries()) {
        const [number, bytes] = [after.commit + 1 + index, Buffer.byteLength(line)];
        if (places.get(number) === undefined) places.set(number, [size, bytes]);
        size += bytes;
      }
      await file.appendFile(lines.join(''));
      last = Math.max(last, after.commit + lines.length);
      operation.report({ phase: 'downloading the commits', done: last, total: Math.max(last, backup.end?.commit ?? 0), unit: 'commits' });
    }
  } catch (error) {
    await file.close();
    throw error;
  }
  return {
    last,
    at(number) {
      const place = places.get(number);
      if (place === undefined) return undefined;
      const line = Buffer.alloc(place[1]);
      readSync(file.fd, line, { position: place[0] });
      return decodeCommit(line, number, eventTypes);
    },
    close: () => file.close(),
  };
}

async function* readSoundSegments(
  { store, end }: ContinuousBackup,
  { after, onUnread }: Download,
  has: (number: number) => boolean,
): AsyncGenerator<[Segment, readonly string[]]> {
  const failed = new Map<string, Unread>();
  const read = (segment: Segment) =>
    readSegment(store, segment).catch((error: unknown) => (error instanceof UnreadableFile ? error : explainNewer(error)));
  function isWanted(segment: Segment): boolean {
    // A server that is still writing must not keep this loop going.
    if (failed.has(segmentName(segment)) || segment.after.commit >= (end?.commit ?? 0)) return false;
    for (let number = segment.last.commit; number > Math.max(after, segment.after.commit); number -= 1) if (!has(number)) return true;
    return false;
  }

  // Another segment may have the same commits, and a running server may just have merged them into a new one.
  for (let unreadableInRow = 0; ;) {
    const listed = await listSegments(store, after);
    const wanted = findChains(listed.filter(isWanted), after).flat();
    if (wanted.length === 0) return listed.flatMap((segment) => failed.get(segmentName(segment)) ?? []).forEach(onUnread);
    for await (const [segment, content] of readAhead(wanted, read)) {
      const name = segmentName(segment);
      unreadableInRow = content instanceof UnreadableFile ? unreadableInRow + 1 : 0;
      if (content === undefined) failed.set(name, { problem: `${name} is damaged` });
      else if (!(content instanceof UnreadableFile)) yield [segment, content.lines];
      else if (unreadableInRow >= limits.storeFailuresPerPassMax) return onUnread({ problem: content.message, mayHave: anyCommit });
      else failed.set(name, { problem: content.message, mayHave: { after: segment.after.commit, last: segment.last.commit } });
    }
  }
}
