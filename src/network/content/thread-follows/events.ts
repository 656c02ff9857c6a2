import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { parsePostId } from '../../model/values/post-id.ts';

const choice = {
  generation: 8,
  fields: { threadId: field.id(parsePostId) },
  affects: ['subscriptions'],
  ifUndone: 'harmless',
  redaction: { placeholder: true },
} as const;

// Writing in a channel follows the thread without an event, so that the threads from before these events are followed too.
export const threadFollowEvents = {
  ThreadFollowed: defineEvent('ThreadFollowed', choice),
  /** It lasts until the user follows the thread again or, in a channel, writes in it. */
  ThreadUnfollowed: defineEvent('ThreadUnfollowed', choice),
};
