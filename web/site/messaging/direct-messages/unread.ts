import { effect } from '@preact/signals';
import { execute, token } from '../../../base/api.ts';
import { subscribe } from '../../../base/live.ts';
import { noUnreadConversations, unreadConversations } from '../../model/unread.ts';
import { anyMessageChangeSubscription } from './unread.generated.ts';
import { unreadConversationsQuery } from '../../model/operations.generated.ts';

export const conversationPath = (userIds: readonly string[]) => `/messages/with?people=${userIds.join()}`;

effect(() => {
  const requestToken = token.value;
  unreadConversations.value = noUnreadConversations;
  if (requestToken === null) return undefined;
  // Loading this module sends the messages that are still waiting from an earlier visit.
  void import('./unsent.ts').catch(() => undefined);
  let [last, isQueued] = [Promise.resolve(), false];
  const count = async () => {
    isQueued = false;
    const found = await execute(unreadConversationsQuery).catch(() => undefined);
    if (found && requestToken === token.peek()) unreadConversations.value = found;
  };
  const onNext = () => {
    if (!isQueued) last = last.then(count);
    isQueued = true;
  };
  return subscribe({ query: anyMessageChangeSubscription, onNext });
});
