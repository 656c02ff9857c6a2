import { t } from '../../../base/texts.ts';
import type { ReplyOrder } from './ordered-replies.generated.ts';
import type { Thread } from './thread.ts';
import './audience.css';

const parameter = 'replies';

/** Reads `?replies=best` or `?replies=newest`. Links from elsewhere have neither, so they open a thread in the order of its conversation. */
export function orderInUrl(): ReplyOrder {
  const order = new URLSearchParams(location.search).get(parameter)?.toUpperCase();
  return order === 'NEWEST' || order === 'BEST' ? order : 'OLDEST';
}

export function ReplyOrderPicker({ thread }: { readonly thread: Thread }) {
  function choose(order: ReplyOrder): void {
    const url = new URL(location.href);
    if (order === 'OLDEST') url.searchParams.delete(parameter);
    else url.searchParams.set(parameter, order.toLowerCase());
    // This keeps the history entry, and with it the loaded thread and the scroll position.
    history.replaceState(history.state, '', url);
    thread.setOrder(order);
  }
  return (
    <select
      class="pill-select"
      aria-label={t('threads.order')}
      value={thread.order.value}
      onChange={(event) => choose(event.currentTarget.value as ReplyOrder)}
    >
      <option value="OLDEST">{t('threads.oldestFirst')}</option>
      <option value="NEWEST">{t('threads.newestFirst')}</option>
      <option value="BEST">{t('threads.bestFirst')}</option>
    </select>
  );
}
