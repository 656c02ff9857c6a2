import { comparePositions, type Position } from '../../../../events/position.ts';
import type { Invalidations } from '../../../model/live/feed-item.ts';
import { otherUserOf, changesAccount } from '../../../model/live/account-events.ts';
import type { DeliveryEvent } from './delivery-event.ts';

/** Collects the changes that may affect queued items. `events` must be in log order. Undefined if there are none. */
export function collectInvalidations(events: readonly DeliveryEvent[]): Invalidations | undefined {
  const last = new Map<string, Position>();
  const record = (position: Position, ...ids: readonly string[]) => void last.set(ids.join(' '), position);
  for (const { event, user, position } of events) {
    const other = otherUserOf(event);
    if (other !== undefined) record(position, user, other);
    else if (changesAccount(event)) record(position, user);
    else if (event.type === 'PostDeleted') record(position, event.postId);
    else if (event.type === 'PostEdited' || event.type === 'PostNarrowed') record(position, 'text', event.postId);
    else if (event.type === 'RepostUndone') record(position, event.postId, user);
    else if (event.type === 'PostUnliked') record(position, 'like', event.postId, user);
  }
  if (last.size === 0) return undefined;
  return {
    since(position, ...ids) {
      const at = last.get(ids.join(' '));
      return at !== undefined && comparePositions(at, position) > 0;
    },
  };
}
