import { defineIdEvent } from '../../../events/event-types.ts';
import type { ConversationId } from '../direct-messages/events.ts';

type RejoinEvent<Type> = { readonly type: Type; readonly conversationId: ConversationId };

/** Whether a user who has left a group can be added again. The changes that other members see are messages (see `change.ts`). */
export const groupEvents = {
  GroupRejoinAllowed: defineIdEvent<RejoinEvent<'GroupRejoinAllowed'>>('GroupRejoinAllowed', 'conversationId', 5, { placeholder: true }),
  GroupRejoinForbidden: defineIdEvent<RejoinEvent<'GroupRejoinForbidden'>>('GroupRejoinForbidden', 'conversationId', 5, {
    placeholder: true,
  }),
};
