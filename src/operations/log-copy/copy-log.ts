import { isDeepStrictEqual } from 'node:util';
import type { EventLog, RecordedCommit } from '../../events/event-log.ts';
import { lastPositionOf, type Position } from '../../events/position.ts';
import { confirmedEnd } from '../../events/confirmed-end.ts';
import type { OperationContext } from '../runtime/context.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { iterateCommits, readCommits } from './read-commits.ts';
import type { LogImport } from '../../events/copy/log-import.ts';
import { isRedacted } from '../../events/redaction.ts';

export interface CopySummary {
  /** The number of commits copied by this call. */
  readonly copied: number;
  /** The total number of commits in the target. */
  readonly commits: number;
  /** The last position that was copied. The source may have grown since. */
  readonly upTo: Position | undefined;
}

/**
 * Copies the commits that the target lacks, up to the current head of the source. Calling it again resumes after an interruption, or copies
 * newer commits.
 * @throws {OperationFailed} if the target has commits that are not from the source, or content that the source has erased.
 * @throws {LogCorrupt} if a chain is broken.
 */
export async function copyLog(source: EventLog, target: LogImport, operation: OperationContext): Promise<CopySummary> {
  const { signal, report } = operation;
  let upTo = (await confirmedEnd(source))?.position;
  const before = target.count();
  await refuseErasedContent(source, target, operation);
  let after = await findCopiedEnd(source, target, upTo?.commit ?? 0, signal);
  if (after === 'start' || after.commit !== upTo?.commit) await target.begin();

  /** Returns whether any of the commits was redacted. */
  async function copyUpTo(last: number): Promise<boolean> {
    let hasRedacted = false;
    for await (const batch of readCommits(source, after, last, signal)) {
      await target.append(batch);
      hasRedacted ||= batch.some(isRedacted);
      after = lastPositionOf(source.id, batch.at(-1)!);
      report({ phase: 'copy', done: after.commit, total: last, unit: 'commits' });
    }
    return hasRedacted;
  }

  // A redacted commit may come from an erasure that ran during the copy. Its deletion can then be after `upTo`, and earlier commits may
  // have been copied before they were redacted.
  let mayBeMixed = false;
  while (await copyUpTo(upTo?.commit ?? 0)) {
    mayBeMixed = true;
    upTo = (await confirmedEnd(source))?.position;
  }
  if (mayBeMixed) await refuseErasedContent(source, target, operation);
  await target.finish();
  return { copied: target.count() - before, commits: target.count(), upTo };
}

/** @throws {OperationFailed} if the source has redacted a commit since it was copied. */
async function refuseErasedContent(source: EventLog, target: LogImport, { signal, report }: OperationContext): Promise<void> {
  const total = target.count();
  if (total === 0) return;
  const originals = iterateCommits(source, (await confirmedEnd(source))?.position.commit ?? 0, signal);
  let done = 0;
  try {
    for await (const copy of target.read()) {
      const original = (await originals.next()).value;
      // `findCopiedEnd` reports a target that has diverged.
      if (original?.stream !== copy.stream || original.time !== copy.time) return;
      if (isRedacted(original) && describeDifference(original, copy, false) !== undefined)
        throw new OperationFailed(
          'COPY_OUTDATED',
          `the source has erased content that the target still contains (commit ${original.commit}): delete the target, and run the command again`,
        );
      if (++done % 1_000 === 0 || done === total) report({ phase: 'checking for erasures', done, total, unit: 'commits' });
    }
  } finally {
    await originals.return(undefined);
  }
}

/**
 * The position in the source of the last commit that the target has.
 * @throws {OperationFailed}
 */
async function findCopiedEnd(source: EventLog, target: LogImport, last: number, signal: AbortSignal): Promise<Position | 'start'> {
  const copy = await target.last();
  if (copy === undefined) return 'start';
  const original = target.keepsPositions
    ? await source.commitAt(lastPositionOf(source.id, copy))
    : await nthCommit(source, target.count(), last, signal);
  if (original === undefined || describeDifference(original, copy, target.keepsPositions) !== undefined) {
    throw new OperationFailed(
      'COPY_DIVERGED',
      `the target has ${target.count()} commits, and its last commit does not match the source: it was written to, or copied from another log. ` +
        'Choose an empty target',
    );
  }
  return lastPositionOf(source.id, original);
}

async function nthCommit(source: EventLog, count: number, last: number, signal: AbortSignal): Promise<RecordedCommit | undefined> {
  let seen = 0;
  for await (const batch of readCommits(source, 'start', last, signal)) {
    if (seen + batch.length >= count) return batch[count - seen - 1];
    seen += batch.length;
  }
  return undefined;
}

/** Describes the first difference without revealing user content. With `samePositions`, commit numbers and predecessors must match too. */
export function describeDifference(original: RecordedCommit, copy: RecordedCommit, samePositions: boolean): string | undefined {
  const differ = (what: string, a: unknown, b: unknown) => `${what} is ${String(a)} in FROM and ${String(b)} in TO`;
  if (samePositions && original.commit !== copy.commit) return differ('the number of the commit', original.commit, copy.commit);
  if (original.stream !== copy.stream) return differ('the stream', original.stream, copy.stream);
  if (original.firstVersion !== copy.firstVersion) return differ('the version', original.firstVersion, copy.firstVersion);
  if (samePositions && original.predecessor !== copy.predecessor) return differ('the predecessor', original.predecessor, copy.predecessor);
  if (original.time !== copy.time) return differ('the time', original.time, copy.time);
  if (!isDeepStrictEqual(original.metadata, copy.metadata)) return 'the metadata of the command differs';
  if (original.events.length !== copy.events.length) return differ('the number of events', original.events.length, copy.events.length);
  for (const [index, event] of original.events.entries()) {
    const other = copy.events[index]!;
    if (event.type !== other.type) return differ(`the type of event ${index}`, event.type, other.type);
    if (!isDeepStrictEqual(event, other)) return `the content of event ${index} (${event.type}) differs`;
  }
  return undefined;
}
