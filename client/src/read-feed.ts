import type { ClientContext } from './context.ts';
import { isTemporary } from './error.ts';
import type { FeedEvent } from './events.ts';
import { fetchJson } from './http.ts';
import { defaultTimeoutMs, feedWaitSeconds } from './limits.ts';
import type { FeedNotification } from './notifications.ts';
import { retryDelayMs, withRetries } from './retry.ts';
import { sleep } from './signals.ts';
import type { EventsOptions, FeedOptions, NotificationsOptions, RetryOptions } from './types.ts';

export async function* readEvents(context: ClientContext, options: EventsOptions<string> = {}): AsyncGenerator<FeedEvent, void> {
  const { types, user } = options;
  if (types && (!Array.isArray(types) || types.length === 0))
    throw new TypeError('"types" must be an array with at least one event type. Omit it to read all events.');
  const url = new URL('events', context.url);
  if (types) url.searchParams.set('types', types.join(','));
  if (user !== undefined) url.searchParams.set('user', user);
  yield* readFeed<FeedEvent>(context, url, 'events', options);
}

export function readNotifications(context: ClientContext, options: NotificationsOptions = {}): AsyncGenerator<FeedNotification, void> {
  const url = new URL('events/notifications', context.url);
  for (const name of ['includeChannels', 'includeModeration', 'groupThreads'] as const)
    if (typeof options[name] === 'boolean') url.searchParams.set(name, String(options[name]));
  return readFeed(context, url, 'notifications', options);
}

/** Reads one page at a time, so a slow consumer needs no buffer. `list` is the property of a page that has its items. */
async function* readFeed<Item extends { readonly position: string }>(
  context: ClientContext,
  url: URL,
  list: 'events' | 'notifications',
  options: FeedOptions,
): AsyncGenerator<Item, void> {
  type Page = Record<typeof list, readonly Item[]> & { readonly next: string; readonly hasMore: boolean };
  const { after, follow = true } = options;
  const signals = [options.signal, ...context.closed];
  const isStopped = () => signals.some((signal) => signal?.aborted);
  if (after) url.searchParams.set('after', after);

  function fetchPage(waitSeconds: number, retryOptions?: RetryOptions): Promise<Page> {
    url.searchParams.set('wait', String(waitSeconds));
    return withRetries(context, { ...retryOptions, signal: options.signal }, (headers, signal) =>
      fetchJson<Page>(url.href, { headers, signal }, list),
    );
  }

  /** Keeps trying through an outage of any length. */
  async function waitForPage(): Promise<Page> {
    const timeoutMs = feedWaitSeconds * 1_000 + (context.timeoutMs ?? defaultTimeoutMs);
    for (let failures = 0; ; failures++) {
      try {
        return await fetchPage(feedWaitSeconds, { timeoutMs, retries: 0 });
      } catch (error) {
        if (!isTemporary(error) || isStopped()) throw error;
        await sleep(retryDelayMs(error, failures), signals);
      }
    }
  }

  try {
    // The first request does not wait. It turns `now` into a cursor, so that a lost response cannot cause a gap later.
    for (let page = await fetchPage(0); ; page = await (follow ? waitForPage() : fetchPage(0))) {
      for (const item of page[list]) {
        if (isStopped()) return;
        context.position.advanceTo(item.position);
        yield item;
      }
      if (!follow && !page.hasMore) return;
      url.searchParams.set('after', page.next);
    }
  } catch (error) {
    if (!isStopped()) throw error;
  }
}
