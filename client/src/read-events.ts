import type { ClientContext } from './context.ts';
import { isTemporary } from './error.ts';
import type { FeedEvent, FeedPage } from './events.ts';
import { fetchJson } from './http.ts';
import { defaultTimeoutMs, feedWaitSeconds } from './limits.ts';
import { retryDelayMs, withRetries } from './retry.ts';
import { sleep } from './signals.ts';
import type { EventsOptions, RetryOptions } from './types.ts';

/** Reads one page at a time, so a slow consumer needs no buffer. */
export async function* readEvents(context: ClientContext, options: EventsOptions<string> = {}): AsyncGenerator<FeedEvent, void> {
  const { after, types, user, follow = true } = options;
  if (types && (!Array.isArray(types) || types.length === 0))
    throw new TypeError('"types" must be an array with at least one event type. Omit it to read all events.');
  const signals = [options.signal, ...context.closed];
  const isStopped = () => signals.some((signal) => signal?.aborted);
  const url = new URL('events', context.url);
  if (after) url.searchParams.set('after', after);
  if (types) url.searchParams.set('types', types.join(','));
  if (user !== undefined) url.searchParams.set('user', user);

  function fetchPage(waitSeconds: number, retryOptions?: RetryOptions): Promise<FeedPage> {
    url.searchParams.set('wait', String(waitSeconds));
    return withRetries(context, { ...retryOptions, signal: options.signal }, (headers, signal) =>
      fetchJson<FeedPage>(url.href, { headers, signal }, 'events'),
    );
  }

  /** Keeps trying through an outage of any length. */
  async function waitForPage(): Promise<FeedPage> {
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
      for (const event of page.events) {
        if (isStopped()) return;
        context.position.advanceTo(event.position);
        yield event;
      }
      if (!follow && !page.hasMore) return;
      url.searchParams.set('after', page.next);
    }
  } catch (error) {
    if (!isStopped()) throw error;
  }
}
