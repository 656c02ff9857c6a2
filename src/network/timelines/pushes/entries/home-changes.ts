import { placeOf, positionOf } from '../../../../events/position.ts';
import type { Position } from '../../../../events/position.ts';
import type { GoneEntry } from '../../../read-model.ts';
import { formatCursor } from '../../../../gateway/connections.ts';
import type { FeedItem } from '../../../../gateway/live/pushed.ts';

// What `homeTimelineChanges` pushes besides posts. The names are those of the types in schema.graphql.

/** An entry went. */
export class Removal implements FeedItem {
  readonly loaded = true;
  readonly gone = false;
  readonly position: Position;
  readonly entry: GoneEntry;
  readonly #resumeSince: Position;

  constructor(entry: GoneEntry, resumeSince: Position) {
    this.position = entry.endedAt;
    this.entry = entry;
    this.#resumeSince = resumeSince;
  }

  get homeTimelineChanges() {
    const { postId, position } = this.entry;
    return { __typename: 'PostRemoved', id: postId, cursor: formatCursor('home', position, postId), position: this.#resumeSince };
  }
}

/**
 * In the order in which they went. A post that is deleted takes its reposts with it: only the last of them names the place of that event, so that a client
 * which is cut off in between gets all of them again.
 */
export function removalsOf(entries: readonly GoneEntry[]): Removal[] {
  const sorted = entries.toSorted((a, b) => Number(placeOf(a.endedAt) - placeOf(b.endedAt) || placeOf(a.position) - placeOf(b.position)));
  return sorted.map((entry, index) => {
    const next = sorted[index + 1];
    const place = placeOf(entry.endedAt);
    const isLast = next === undefined || placeOf(next.endedAt) !== place;
    return new Removal(entry, isLast ? entry.endedAt : positionOf(entry.endedAt.logId, place - 1n));
  });
}

/** What the viewer sees has changed in more than single entries. */
export class Reset implements FeedItem {
  readonly loaded = true;
  readonly gone = false;
  readonly position: Position;
  readonly homeTimelineChanges: { readonly __typename: 'TimelineReset'; readonly position: Position };

  constructor(position: Position) {
    this.position = position;
    this.homeTimelineChanges = { __typename: 'TimelineReset', position };
  }
}
