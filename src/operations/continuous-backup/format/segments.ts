import { Readable } from 'node:stream';
import { decodeCommit, toEnvelope } from '../../../events/codec.ts';
import type { RecordedCommit } from '../../../events/event-log.ts';
import { eventTypes } from '../../../network/events.ts';
import type { BackupStore } from '../store/backup-store.ts';
import { readLines } from './gzip.ts';
import { formatMark, markOf, markPattern, parseMark, type Mark } from './names.ts';

/**
 * A file of consecutive commits, one on each line. Segments overlap during a merge, and if a write was repeated after its response was
 * lost. A merge can replace a segment that you have just listed, so list them again before you conclude that one is missing.
 */
export interface Segment {
  readonly after: Mark;
  readonly last: Mark;
}

export interface SegmentContent {
  readonly lines: readonly string[];
  readonly commits: readonly RecordedCommit[];
}

export const segmentName = ({ after, last }: Segment): string => `commits/${formatMark(after)}_${formatMark(last)}.gz`;
const namePattern = new RegExp(String.raw`^commits/(${markPattern})_(${markPattern})\.gz$`);

export const formatCommit = (commit: RecordedCommit): string => JSON.stringify(toEnvelope(commit, eventTypes));

export function parseSegmentName(name: string): Segment | undefined {
  const [, after, last] = namePattern.exec(name) ?? [];
  return last === undefined ? undefined : { after: parseMark(after!), last: parseMark(last) };
}

export async function* scanSegments(store: BackupStore): AsyncGenerator<Segment> {
  for await (const name of store.list('commits/')) {
    const segment = parseSegmentName(name);
    if (segment) yield segment;
  }
}

/** The segments that have commits after number `commit`. */
export async function listSegments(store: BackupStore, commit: number): Promise<Segment[]> {
  const found: Segment[] = [];
  for await (const segment of scanSegments(store)) if (segment.last.commit > commit) found.push(segment);
  return found;
}

/**
 * Returns undefined if the file is missing or damaged.
 * @throws {LogCorrupt} if a newer version has written it.
 */
export async function readSegment(store: BackupStore, segment: Segment): Promise<SegmentContent | undefined> {
  const lines = await readLines(store, segmentName(segment));
  if (lines?.length !== segment.last.commit - segment.after.commit) return undefined;
  const commits = lines.map((line, index) => decodeCommit(Buffer.from(line), segment.after.commit + 1 + index, eventTypes));
  return markOf(commits.at(-1)!).hash === segment.last.hash ? { lines, commits } : undefined;
}

/** Hides the latency of S3. */
const concurrency = 16;

/** Runs `read` for several segments at once, and yields the results in order. */
export function readAhead<T>(segments: readonly Segment[], read: (segment: Segment) => Promise<T>): AsyncIterable<[Segment, T]> {
  return Readable.from(segments).map(async (segment: Segment) => [segment, await read(segment)], { concurrency });
}
