import type { UserId } from '../../../events/ids.ts';
import { positionParameter, type Position } from '../../../events/position.ts';
import type { LiveStream } from '../../../gateway/live/live-stream.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { SetsByKey } from '../../../platform/collections/large-collections.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { FeedItem } from '../../model/live/feed-item.ts';
import type { FeedEvent } from '../../model/live/watchers.ts';
import { reversalPlace } from '../decisions/reversal.ts';
import { moderationRecord } from '../record/table.ts';
import { isShownToUser } from '../record/queries.ts';

/** The `standingChanges` subscriptions of one gateway. */
export class AccountStatusWatchers {
  readonly #database: Queryable;
  readonly #byViewer = new SetsByKey<UserId, LiveStream<FeedItem>>();

  constructor(database: Queryable) {
    this.#database = database;
  }

  /** Returns a function that unsubscribes. */
  join(viewerId: UserId, stream: LiveStream<FeedItem>, position: Position): () => void {
    this.#byViewer.add(viewerId, stream);
    stream.begin([itemAt(position)]);
    return () => this.#byViewer.remove(viewerId, stream);
  }

  /**
   * Call with events that the read model has already applied. Notes and dismissed reports send nothing to their subject, who must not learn
   * of them.
   */
  async onEvents(events: readonly FeedEvent[]): Promise<void> {
    const recorded = events.filter(({ event }) =>
      event.type === 'PostDeleted' ? event.byOperator : event.type in moderationRecord.addedBy,
    );
    if (recorded.length === 0) return;
    const reportIds = recorded.flatMap(({ event }) =>
      event.type === 'ModerationDecided' ? event.reportIds : event.type === 'ReportClosed' ? [event.reportId] : [],
    );
    const users = await this.#database.query<{ id: UserId }>({
      text: `select user_id as id from ${live}.mod_record entry where place = any($1::bigint[]) and ${isShownToUser}
        union select term.user_id from ${live}.mod_record entry join ${live}.manager_terms term on channel_id = entry.user_id
          where entry.place = any($1::bigint[]) and ${isShownToUser} and (entry.place < ended) is not false
        union select reporter_id from ${live}.reports where id = any($2::uuid[])
        union select reporter_id from ${live}.mod_record entry join ${live}.reports using (user_id)
          where entry.place = any($1::bigint[]) and kind in ('APPEAL_GRANTED', 'POST_RESTORED') and ${reversalPlace} = entry.place`,
      values: [plainArray(recorded.map(({ position }) => positionParameter(position))), plainArray(reportIds)],
    });
    for (const { id } of users) for (const stream of this.#byViewer.get(id)) stream.push(itemAt(recorded.at(-1)!.position));
  }
}

/** The fields of `standingChanges` are resolved for each viewer when the item is sent. */
function itemAt(position: Position): FeedItem & { readonly standingChanges: object } {
  return { loaded: true, isRemoved: false, position, standingChanges: {} };
}
