import type { Clock } from '../../platform/clock.ts';
import type { EsdbClient, EsdbEvent } from './client.ts';
import { indexInCommit, timeOf } from './format.ts';
import { LogCorrupt, LogUnavailable } from '../event-log.ts';
import type { LogId } from '../ids.ts';
import { comparePositions, type Position } from '../position.ts';

interface LogEnd {
  readonly position: Position;
  readonly time: number;
}

export interface LogEndFinder {
  /** Records a successful append, which is a lower bound for the end of the log. */
  observe(end: LogEnd): void;
  /**
   * Returns the last event of this space, as of some moment after the call began.
   * @throws {LogUnavailable}
   */
  find(): Promise<LogEnd | undefined>;
}

/**
 * Finds this space's last event by scanning backwards through the server's log, which other applications also write to. The client cannot
 * filter that scan. Each scan stops where the previous one started, so no event is scanned twice.
 */
export function createLogEndFinder({ client, clock }: { client: EsdbClient; clock: Clock }, logId: LogId, prefix: string): LogEndFinder {
  let lastKnownEnd: LogEnd | undefined;
  /** `lastKnownEnd` is this space's last event at or before this server position. */
  let searchedTo = -1;

  const observe = (end: LogEnd) => {
    if (lastKnownEnd === undefined || comparePositions(end.position, lastKnownEnd.position) > 0) lastKnownEnd = end;
    searchedTo = Math.max(searchedTo, end.position.commit);
  };

  /** An undecodable event also counts as the end, so that a reader that stopped at it can measure its lag. */
  const endAt = (event: EsdbEvent): LogEnd => {
    try {
      const { index, count } = indexInCommit(event);
      if (index !== count - 1) throw new LogUnavailable('the last commit is not complete yet');
      return { position: { logId, commit: event.position, index }, time: timeOf(event) };
    } catch (cause) {
      if (!(cause instanceof LogCorrupt)) throw cause;
      return { position: { logId, commit: event.position, index: 0 }, time: lastKnownEnd?.time ?? clock.now() };
    }
  };

  /** Returns the server's last position, and this space's last event if it is after `searchedTo`. */
  async function search(): Promise<{ readonly event?: EsdbEvent; readonly newest: number }> {
    let newest = 0;
    for await (const chunk of client.readAll({ backwards: true })) {
      newest ||= chunk[0]?.position ?? 0;
      const event = chunk.find(({ position, stream }) => position <= searchedTo || stream.startsWith(prefix));
      if (event !== undefined) return event.position <= searchedTo ? { newest } : { event, newest };
    }
    return { newest };
  }

  return {
    observe,
    async find() {
      const { event, newest } = await search();
      if (event !== undefined) observe(endAt(event));
      searchedTo = Math.max(searchedTo, newest);
      return lastKnownEnd;
    },
  };
}
