import { useEffect } from 'preact/hooks';
import { isRemoteHandle } from '../../../../src/text/addresses.ts';
import { t } from '../../../base/texts.ts';
import type { Chat } from './chat.ts';
import { handlesOf } from './members.tsx';
import type { Conversation, Message } from './operations.generated.ts';

/** A refusal comes at once, and a timeout after ten seconds. */
const checksAfterMs = [3_000, 15_000];
const retryCheckMs = 30_000;

/** No event announces the result of a delivery to another server, so the page asks for it. */
export function useDeliveryChecks(chat: Chat, details: Conversation, lastOwn: Message | undefined): void {
  const sentId = handlesOf(details).some(isRemoteHandle) && lastOwn?.id;
  const isRetrying = chat.messages.value.some(({ undelivered }) => undelivered.some(({ retrying }) => retrying));
  useEffect(() => {
    const timers = sentId ? checksAfterMs.map((ms) => setTimeout(chat.refresh, ms)) : [];
    return () => timers.forEach(clearTimeout);
  }, [sentId]);
  useEffect(() => {
    const timer = isRetrying ? setInterval(chat.refresh, retryCheckMs) : undefined;
    return () => clearInterval(timer);
  }, [isRetrying]);
}

export function Undelivered({ message }: { readonly message: Message }) {
  return (
    message.undelivered.length > 0 && (
      <p class="bubble-state">
        {message.undelivered.map(({ host, retrying }) => (
          <span key={host}>{retrying ? t('messages.notDeliveredYet', { host }) : t('messages.notDelivered', { host })}</span>
        ))}
      </p>
    )
  );
}
