import { isDeepStrictEqual } from 'node:util';
import type { EventLog, RecordedCommit } from '../../events/event-log.ts';
import { lastPositionOf } from '../../events/position.ts';
import type { Position } from '../../events/position.ts';
import { confirmedEnd } from '../../events/confirmed-end.ts';
import type { JobContext } from '../jobs/context.ts';
import { JobFailed } from '../jobs/job-failed.ts';
import { readCommits } from './read-commits.ts';
import type { LogImport } from '../../events/copy/log-import.ts';

export interface CopySummary {
  /** Copied by this call: 0 when all of them were there. */
  readonly copied: number;
  /** In the target now. */
  readonly commits: number;
  /** The end of the source when the copy began. It may have grown since. */
  readonly upTo: Position | undefined;
}

/**
 * Copies the commits that the target does not have yet, up to the present end of the source. Called again, it continues:
 * after an interruption, and when the source has grown.
 * @throws {JobFailed} when the target has commits that are not from the source. @throws {LogCorrupt} at a broken chain.
 */
export async function copyLog(source: EventLog, target: LogImport, { signal, report }: JobContext): Promise<CopySummary> {
  const upTo = (await confirmedEnd(source))?.position;
  const last = upTo?.commit ?? 0;
  const before = target.count();
  const after = await findCopiedEnd(source, target, last, signal);
  if (after !== 'start' && after.commit === last) {
    await target.finish();
    return { copied: 0, commits: before, upTo };
  }
  await target.begin();
  for await (const batch of readCommits(source, after, last, signal)) {
    await target.append(batch);
    report({ phase: 'copy', done: batch.at(-1)!.commit, total: last, unit: 'commits' });
  }
  await target.finish();
  return { copied: target.count() - before, commits: target.count(), upTo };
}

/** The position in the source of the last commit that the target has. @throws {JobFailed} */
async function findCopiedEnd(source: EventLog, target: LogImport, last: number, signal: AbortSignal): Promise<Position | 'start'> {
  const theirs = await target.last();
  if (theirs === undefined) return 'start';
  const ours = target.keepsPositions
    ? await source.commitAt(lastPositionOf(source.id, theirs))
    : await nthCommit(source, target.count(), last, signal);
  if (ours === undefined || differenceOf(ours, theirs, target.keepsPositions) !== undefined) {
    throw new JobFailed(
      'COPY_DIVERGED',
      `the target has ${target.count()} commits, and the last of them is not that of the source: it was written to, or copied from elsewhere. ` +
        'Choose an empty place',
    );
  }
  return lastPositionOf(source.id, ours);
}

async function nthCommit(source: EventLog, count: number, last: number, signal: AbortSignal): Promise<RecordedCommit | undefined> {
  let seen = 0;
  for await (const batch of readCommits(source, 'start', last, signal)) {
    if (seen + batch.length >= count) return batch[count - seen - 1];
    seen += batch.length;
  }
  return undefined;
}

/** Describes the first difference, without any content. `inPlace`: numbers and predecessors must be the same too. */
export function differenceOf(ours: RecordedCommit, theirs: RecordedCommit, inPlace: boolean): string | undefined {
  const differ = (what: string, a: unknown, b: unknown) => `${what} is ${String(a)} in FROM and ${String(b)} in TO`;
  if (inPlace && ours.commit !== theirs.commit) return differ('the number of the commit', ours.commit, theirs.commit);
  if (ours.stream !== theirs.stream) return differ('the stream', ours.stream, theirs.stream);
  if (ours.firstVersion !== theirs.firstVersion) return differ('the version', ours.firstVersion, theirs.firstVersion);
  if (inPlace && ours.predecessor !== theirs.predecessor) return differ('the predecessor', ours.predecessor, theirs.predecessor);
  if (ours.time !== theirs.time) return differ('the time', ours.time, theirs.time);
  if (!isDeepStrictEqual(ours.metadata, theirs.metadata)) return 'the metadata of the command differs';
  if (ours.events.length !== theirs.events.length) return differ('the number of events', ours.events.length, theirs.events.length);
  for (const [index, event] of ours.events.entries()) {
    const other = theirs.events[index]!;
    if (event.type !== other.type) return differ(`the type of event ${index}`, event.type, other.type);
    if (!isDeepStrictEqual(event, other)) return `the content of event ${index} (${event.type}) differs`;
  }
  return undefined;
}
