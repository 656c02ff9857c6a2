import { commitsPerBatchMax } from '../../events/batches.ts';
import { LogCorrupt, type EventLog, type RecordedCommit } from '../../events/event-log.ts';
import { lastPositionOf, type Position } from '../../events/position.ts';
import { readCommits } from '../log-copy/read-commits.ts';
import type { ThrottledOperation } from '../runtime/context.ts';

/** Reads a log incrementally from the start. Unlike other readers, it skips undecodable commits, so that verify can count them. */
export interface LogWalk {
  /** Visits the next commits, up to and including this number. */
  advanceTo(commit: number): Promise<void>;
}

export interface Visitor {
  visit(commit: RecordedCommit): void;
  /** `commit` is the damaged commit, or undefined if the rest of the log is unreadable. */
  undecodable(commit: number | undefined, reason: string): void;
  /** Awaited after each batch of commits. */
  afterBatch?(): Promise<void>;
}

/** A check visits every commit, and reports its findings in `finish`. */
export interface Check {
  /** An optional first pass, for checks that need to know in advance which data to retain. */
  survey?(commit: RecordedCommit): void;
  visit(commit: RecordedCommit): void;
  finish(): void | Promise<void>;
}

export function createLogWalk(log: EventLog, visitor: Visitor, { signal, report, pauseIfDue }: ThrottledOperation, phase = 'log'): LogWalk {
  let after: Position | 'start' = 'start';
  let stopped = false;

  const visit = (commit: RecordedCommit) => {
    visitor.visit(commit);
    after = lastPositionOf(log.id, commit);
  };
  const reached = () => (after === 'start' ? 0 : after.commit);

  /** The subscription stopped at a damaged commit. Visits the commits before it one by one, then skips it. */
  async function skipCorruptCommit(cause: LogCorrupt, last: number): Promise<void> {
    const end = Math.min(last, reached() + commitsPerBatchMax);
    for (let number = reached() + 1; number <= end; number += 1) {
      try {
        const commit = await log.commitAt({ logId: log.id, commit: number, index: 0 });
        if (commit === undefined) break;
        visit(commit);
      } catch (error) {
        if (!(error instanceof LogCorrupt)) throw error;
        visitor.undecodable(number, error.message);
        after = { logId: log.id, commit: number, index: 0 };
        return;
      }
    }
    stopped = true;
    visitor.undecodable(undefined, `${cause.message}: the log was not read beyond commit ${reached()}`);
  }

  return {
    async advanceTo(last) {
      while (!stopped && reached() < last) {
        try {
          for await (const batch of readCommits(log, after, last, signal)) {
            for (const commit of batch) {
              visit(commit);
              const pause = pauseIfDue?.();
              if (pause) await pause;
            }
            await visitor.afterBatch?.();
            report({ phase, done: reached(), total: last, unit: 'commits' });
          }
          return;
        } catch (error) {
          if (!(error instanceof LogCorrupt)) throw error;
          await skipCorruptCommit(error, last);
        }
      }
    },
  };
}
