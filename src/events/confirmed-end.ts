import { LogCorrupt, type EventLog } from './event-log.ts';
import { runsStream } from './ids.ts';

type Ends = Pick<EventLog, 'head' | 'tail'>;

/**
 * Returns the end of the log, including every append that was acknowledged before this call. Use it before concluding that there are no
 * more commits.
 * `tail` alone may be served by a former leader that has not noticed that it is partitioned. Calling `head` first confirms the leadership.
 * @throws {LogUnavailable}
 */
export async function confirmedEnd(log: Ends): ReturnType<EventLog['tail']> {
  await log.head(runsStream).catch((cause: unknown) => {
    // Whether the last commit of that stream can be decoded does not matter here.
    if (!(cause instanceof LogCorrupt)) throw cause;
  });
  return log.tail();
}

/**
 * Returns the last commit number. Confirms it only if the log appears to end before `seen`, a commit that was read earlier.
 * @throws {LogUnavailable}
 */
export async function findLastCommit(log: Ends, seen: number): Promise<number> {
  const end = (await log.tail())?.position.commit ?? 0;
  return seen <= end ? end : ((await confirmedEnd(log))?.position.commit ?? 0);
}
