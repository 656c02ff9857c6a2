import { effect, signal } from '@preact/signals';
import { ask, token } from '../../../base/api.ts';
import { subscribe } from '../../../base/live.ts';

// All of messages that every page has. The rest is loaded when it is needed.

const none = { conversations: 0, requests: 0, privacy: { strangersApart: false } };
const counting = '{ conversations: unreadConversations requests: unreadConversations(requests: true) privacy { strangersApart } }';

/** A new object after each change of any conversation. */
export const unreadIn = signal(none);

/** All requests together count as one, and as none for who keeps strangers apart. */
export function unreadMessages(): number {
  const { conversations, requests, privacy } = unreadIn.value;
  return conversations + Number(requests > 0 && !privacy.strangersApart);
}

export const pathToWrite = (handles: readonly string[]) => `/messages/with?people=${handles.join()}`;

effect(() => {
  const asking = token.value;
  unreadIn.value = none;
  if (asking === null) return undefined;
  // Loading this module sends the messages that are still waiting from an earlier visit.
  void import('./unsent.ts').catch(() => undefined);
  let [last, isQueued] = [Promise.resolve(), false];
  const count = async () => {
    isQueued = false;
    const found = await ask<typeof none>(counting).catch(() => undefined);
    if (found && asking === token.peek()) unreadIn.value = found;
  };
  const onNext = () => {
    if (!isQueued) last = last.then(count);
    isQueued = true;
  };
  return subscribe({ query: 'subscription { messageChanges { deletedId } }', onNext });
});
