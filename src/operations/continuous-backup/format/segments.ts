import { decodeCommit, toEnvelope } from '../../../events/codec.ts';
import type { RecordedCommit } from '../../../events/event-log.ts';
import { eventTypes } from '../../../network/events.ts';
import type { BackupStore } from '../store/backup-store.ts';
import { readLines } from './gzip.ts';
import { formatMark, markOf, markPattern, parseMark, type Mark } from './names.ts';

/** A file of consecutive commits, one on each line. Segments overlap if a write was repeated after its response was lost. */
export interface Segment {
  readonly after: Mark;
  readonly last: Mark;
}

export const segmentName = ({ after, last }: Segment): string => `commits/${formatMark(after)}_${formatMark(last)}.gz`;
const namePattern = new RegExp(String.raw`^commits/(${markPattern})_(${markPattern})\.gz$`);

export const formatCommit = (commit: RecordedCommit): string => JSON.stringify(toEnvelope(commit, eventTypes));

export async function* scanSegments(store: BackupStore): AsyncGenerator<Segment> {
  for await (const name of store.list('commits/')) {
    const [, after, last] = namePattern.exec(name) ?? [];
    if (last !== undefined) yield { after: parseMark(after!), last: parseMark(last) };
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
export async function readSegment(store: BackupStore, segment: Segment): Promise<RecordedCommit[] | undefined> {
  const lines = await readLines(store, segmentName(segment));
  if (lines?.length !== segment.last.commit - segment.after.commit) return undefined;
  const commits = lines.map((line, index) => decodeCommit(Buffer.from(line), segment.after.commit + 1 + index, eventTypes));
  return markOf(commits.at(-1)!).hash === segment.last.hash ? commits : undefined;
}

/** Returns the linked segments that lead furthest from commit number `commit`. The first one may begin before it. */
export function findChain(segments: readonly Segment[], commit: number): Segment[] {
  interface Route {
    readonly segment: Segment;
    readonly next: Route | undefined;
    readonly end: number;
  }
  const bestAfter = new Map<string, Route>();
  let best: Route | undefined;
  for (const segment of segments.toSorted((a, b) => b.after.commit - a.after.commit)) {
    const next = bestAfter.get(formatMark(segment.last));
    const route = { segment, next, end: next?.end ?? segment.last.commit };
    const start = formatMark(segment.after);
    if (route.end > (bestAfter.get(start)?.end ?? 0)) bestAfter.set(start, route);
    if (segment.after.commit <= commit && commit < segment.last.commit && route.end > (best?.end ?? 0)) best = route;
  }
  const chain: Segment[] = [];
  for (let route = best; route; route = route.next) chain.push(route.segment);
  return chain;
}
