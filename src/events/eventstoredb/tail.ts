import type { Clock } from '../../platform/clock.ts';
import type { EsdbClient, EsdbEvent } from './client.ts';
import { placeInCommit, timeOf } from './format.ts';
import { LogCorrupt, LogUnavailable } from '../event-log.ts';
import type { LogId } from '../ids.ts';
import { comparePositions } from '../position.ts';
import type { Position } from '../position.ts';

interface End {
  readonly position: Position;
  readonly time: number;
}

export interface Tail {
  /** After an append of our own: the log ends there or later. */
  saw(end: End): void;
  /** Where our part of the server's log ends, at a moment after this call began. @throws {LogUnavailable} */
  find(): Promise<End | undefined>;
}

/**
 * Finds our last event by a search backwards from the end of the server, where others write too. The client cannot filter that search.
 * It stops where the previous search began, so no event of others is passed over twice.
 */
export function createTail({ client, clock }: { client: EsdbClient; clock: Clock }, logId: LogId, prefix: string): Tail {
  let known: End | undefined;
  /** `known` is the last of our events up to this position of the server. */
  let searchedTo = -1;

  const saw = (end: End) => {
    if (known === undefined || comparePositions(end.position, known.position) > 0) known = end;
    searchedTo = Math.max(searchedTo, end.position.commit);
  };

  /** An event that cannot be decoded is an end too: a reader that stopped there can so know how far it is behind. */
  const endAt = (event: EsdbEvent): End => {
    try {
      const { index, count } = placeInCommit(event);
      if (index !== count - 1) throw new LogUnavailable('the last commit is not complete yet');
      return { position: { logId, commit: event.position, index }, time: timeOf(event) };
    } catch (cause) {
      if (!(cause instanceof LogCorrupt)) throw cause;
      return { position: { logId, commit: event.position, index: 0 }, time: known?.time ?? clock.now() };
    }
  };

  /** The last of our events, if it stands after `searchedTo`; and where the server ends. */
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
    saw,
    async find() {
      const { event, newest } = await search();
      if (event !== undefined) saw(endAt(event));
      searchedTo = Math.max(searchedTo, newest);
      return known;
    },
  };
}
