import { effect } from '@preact/signals';
import { ask, token } from '../../../base/api.ts';
import { subscribe } from '../../../base/live.ts';
import { noUnreadConversations, unreadIn } from '../../model/unread.ts';
import { anyMessageChangeSubscription } from './unread.generated.ts';
import { unreadConversationsQuery } from '../../model/operations.generated.ts';

export const pathToWrite = (handles: readonly string[]) => `/messages/with?people=${handles.join()}`;

effect(() => {
  const asking = token.value;
  unreadIn.value = noUnreadConversations;
  if (asking === null) return undefined;
  // Loading this module sends the messages that are still waiting from an earlier visit.
  void import('./unsent.ts').catch(() => undefined);
  let [last, isQueued] = [Promise.resolve(), false];
  const count = async () => {
    isQueued = false;
    const found = await ask(unreadConversationsQuery).catch(() => undefined);
    if (found && asking === token.peek()) unreadIn.value = found;
  };
  const onNext = () => {
    if (!isQueued) last = last.then(count);
    isQueued = true;
  };
  return subscribe({ query: anyMessageChangeSubscription, onNext });
});
