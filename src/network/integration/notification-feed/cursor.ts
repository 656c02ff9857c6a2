import type { EventLog } from '../../../events/event-log.ts';
import type { UserId } from '../../../events/ids.ts';
import { rewinds } from '../../instance/rewinds/setting.ts';
import { Cursors, parseCursor, type Point } from '../event-feed/cursor.ts';
import { FeedError } from '../event-feed/feed-error.ts';

// One event can notify more users than fit in a page. A cursor is therefore that of the event feed, followed by a dot and the last recipient.
// Consumers store cursors, so this format is permanent.

export interface Stop extends Point {
  /** Undefined if the event has no recipient left. */
  readonly recipient?: UserId | undefined;
}

/** It sorts after every user id. */
const lastId = 'ffffffff-ffff-ffff-ffff-ffffffffffff';

export class NotificationCursors {
  readonly #log: EventLog;
  readonly #events: Cursors;

  constructor(log: EventLog) {
    this.#log = log;
    this.#events = new Cursors(log);
  }

  format(stop: Stop): string {
    return `${this.#events.format(stop)}.${stop.recipient ?? lastId}`;
  }

  /**
   * Notifications that were sent cannot be recalled, so a consumer has nothing to undo after a restore. A cursor whose event was lost
   * therefore continues with the first event after that restore.
   * @throws {FeedError}
   */
  async resolve(after: string | undefined): Promise<Stop> {
    if (after === undefined || after === 'now') return this.#events.resolve(after);
    const [, event, recipient] = /^(\w+)\.([\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12})$/.exec(after) ?? [];
    if (event === undefined)
      throw new FeedError(
        'CURSOR_INVALID',
        'This is not a cursor of the notification feed. Use the "id" of a notification, the "next" of a page, or "now".',
      );
    const point = await this.#events.find(event);
    if (point) return { ...point, recipient: recipient === lastId ? undefined : (recipient as UserId) };
    const rewind = (await rewinds.read(this.#log)).value.findLast(({ commit }) => commit <= parseCursor(event).commit);
    if (rewind) return this.#events.endOf(rewind.commit);
    throw new FeedError(
      'CURSOR_INVALID',
      'The event of this cursor is not in the event log. Continue from an earlier cursor, or from "now".',
    );
  }
}
