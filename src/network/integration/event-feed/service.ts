import { limits } from '../../../config/limits.ts';
import { parseUserId } from '../../../events/ids.ts';
import { requireServerKey } from '../../../gateway/context.ts';
import { apiError, badUserInput, retryAfterMs } from '../../../gateway/errors.ts';
import { LiveStream, type LiveItem } from '../../../gateway/live/live-stream.ts';
import type { Context } from '../../model/context.ts';
import { FeedError } from './feed-error.ts';
import type { FeedQuery } from './feed.ts';
import type { EncodedPage } from './page.ts';

export interface EventsInput {
  readonly after?: string | null | undefined;
  readonly types?: readonly string[] | null | undefined;
  readonly user?: string | null | undefined;
}

export interface FeedEvent {
  readonly id: string;
  readonly type: string;
  readonly time: string;
  readonly position: string;
  readonly userId: string;
  readonly externalId: string | null;
  readonly data: Record<string, unknown>;
  readonly redacted?: true;
}

type EventItem = LiveItem & { readonly events: FeedEvent };
type PageInput = EventsInput & Pick<FeedQuery, 'limit' | 'waitMs' | 'signal'>;

/** The request counts as a consumer until `signal` aborts. Abort it once the client has received the page, or has disconnected. */
export async function listEvents(context: Context, input: PageInput): Promise<EncodedPage> {
  admitConsumer(context, input.signal);
  return readPage(context, input);
}

/** @throws UNAUTHENTICATED, FORBIDDEN, RATE_LIMITED */
export function admitConsumer(context: Context, signal: AbortSignal): void {
  requireServerKey(context);
  if (context.services.eventFeed.admitUntil(signal)) return;
  const message = `The event feed already has ${limits.feedConsumersMax} open requests and subscriptions. Share one consumer among your users.`;
  throw apiError('RATE_LIMITED', message, { retryAfterMs });
}

/** Reads a page only after the previous one was sent, so a slow subscriber holds one page and misses nothing. */
export function watchEvents(context: Context, input: EventsInput): LiveStream<EventItem> {
  const ending = new AbortController();
  const { signal } = ending;
  const { subscribers } = context.services.metrics;
  subscribers.inc({ field: 'events' });
  signal.addEventListener('abort', () => subscribers.dec({ field: 'events' }));
  const stream = new LiveStream<EventItem>({ onEnd: () => ending.abort(), resumeTokenOf: ({ events }) => events.id });
  async function deliver(): Promise<void> {
    let page = await listEvents(context, { ...input, signal });
    // A client cannot resume from "now", so such a subscription starts at the cursor that ends the first page.
    if (input.after === 'now') page = { ...page, events: [] };
    stream.begin([], page.events.length === 0 ? page.next : (input.after ?? ''));
    for (;;) {
      await stream.pushAndDrain(page.events.map((json) => ({ loaded: true, isRemoved: false, events: JSON.parse(json) as FeedEvent })));
      if (signal.aborted) return;
      page = await readPage(context, { ...input, after: page.next, waitMs: limits.feedWaitSecondsMax * 1_000, signal });
    }
  }
  deliver().catch((error: Error) => stream.fail(error));
  return stream;
}

async function readPage({ services }: Context, { after, types, user, ...options }: PageInput): Promise<EncodedPage> {
  const userId = user == null ? undefined : parseUserId(user);
  if (user != null && userId === undefined) throw badUserInput('"user" must be the id of a user, not a handle or an external id.');
  try {
    return await services.eventFeed.read({ ...options, after: after ?? undefined, types: types ?? undefined, userId });
  } catch (error) {
    throw error instanceof FeedError ? apiError(error.code, error.message) : error;
  }
}
