import type { DomainEvent } from '../../../events/event-types.ts';
import type { EventHandlers } from '../../../actors/decider.ts';
import type { PostId } from '../../model/values/post-id.ts';

/** Whether the event deletes a post permanently. */
export function isFinalDeletion(
  event: DomainEvent,
): event is Extract<DomainEvent, { type: 'PostDeleted' | 'PostPurged' }> & { restorable?: never } {
  return event.type === 'PostPurged' || (event.type === 'PostDeleted' && !event.restorable);
}

/** The handlers for an actor's state that a removed post needs again if it is restored. */
export function onFinalDeletion<State>(forget: (state: State, postId: PostId) => void): EventHandlers<State> {
  return {
    PostDeleted: (state, { postId, restorable }) => restorable ?? forget(state, postId),
    PostPurged: (state, { postId }) => forget(state, postId),
  };
}
