import { assertSameLog, LogUnavailable, type RecordedCommit } from '../../event-log.ts';
import type { StreamName } from '../../ids.ts';
import { lastPositionOf, type Position } from '../../position.ts';
import type { EditionLog, LogPorts } from '../edition-log.ts';
import { commitDiffers } from '../ends.ts';
import type { CurrentEdition } from './current.ts';

const retryMs = 250;

/** Implements `EventLog.read`. A read that a switch interrupts continues in the next edition. */
export async function* readAcrossEditions(
  current: CurrentEdition,
  stream: StreamName,
  fromVersion = 0,
): AsyncGenerator<readonly RecordedCommit[]> {
  let last: RecordedCommit | undefined;
  for (;;) {
    const { log } = current;
    try {
      if (last) await assertHasCommit(log, last);
      for await (const batch of log.read(stream, last ? last.firstVersion + last.events.length : fromVersion)) {
        last = batch.at(-1);
        yield batch;
      }
      return;
    } catch (error) {
      await current.recover(log, error);
    }
  }
}

/** Implements `EventLog.subscribe`. Once the position has been checked, the subscription outlasts any outage or switch. */
export async function* subscribeAcrossEditions(
  { clock, closing, descriptor }: LogPorts,
  current: CurrentEdition,
  after: Position | 'start',
  signal: AbortSignal,
): AsyncGenerator<readonly RecordedCommit[]> {
  let last: RecordedCommit | undefined;
  let isEstablished = after === 'start';
  while (!signal.aborted && !closing.aborted) {
    const { log } = current;
    if (after !== 'start') assertSameLog(descriptor.id, after);
    try {
      const start = after === 'start' ? 0 : after.commit;
      // Either check also fails on a fenced edition, whose consumers would still deliver commits that have been redacted since.
      await (last ? assertHasCommit(log, last) : log.assertReached(start));
      isEstablished = true;
      for await (const batch of log.commitsAfter(last?.commit ?? start, signal)) {
        last = batch.at(-1);
        yield batch;
      }
    } catch (error) {
      await current.recover(log, error).catch((cause: unknown) => {
        if (!isEstablished || !(cause instanceof LogUnavailable)) throw cause;
        return clock.sleep(retryMs, signal);
      });
    }
  }
}

/**
 * Checks that an edition has a commit that was read from another.
 * @throws {LogCorrupt}
 */
export async function assertHasCommit(log: EditionLog, commit: RecordedCommit): Promise<void> {
  await log.assertReached(commit.commit);
  const found = await log.commitAt(lastPositionOf(log.id, commit));
  if (found === undefined) throw new LogUnavailable(`commit ${commit.commit} has not reached the leader of the event log yet`);
  if (!isSameCommit(found, commit)) throw commitDiffers(commit.commit);
}

/** Compares only what redaction preserves. */
export function isSameCommit(a: RecordedCommit, b: RecordedCommit): boolean {
  return a.stream === b.stream && a.firstVersion === b.firstVersion && a.time === b.time && a.events.length === b.events.length;
}
