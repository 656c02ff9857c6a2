import { createHash } from 'node:crypto';
import { limits } from '../../../config/limits.ts';
import type { EventFeed, FeedQuery } from '../event-feed/feed.ts';
import { pageJson, type FeedPage } from '../event-feed/page.ts';
import { deliveredUpTo, type Checkpoint, type PendingBatch } from './table.ts';

export interface Batch extends PendingBatch {
  readonly body: Buffer;
}

type Query = Pick<FeedQuery, 'types' | 'bytesMax' | 'signal'>;

/** Events of other types count as lag until a wait ends and the checkpoint moves past them. */
const waitMs = 1_000;

/** Returns the pending batch or else a new one. If there is nothing to send, returns only the cursor that the feed has reached. */
export async function readBatch(feed: EventFeed, checkpoint: Checkpoint, query: Query): Promise<Batch | { readonly next: string }> {
  const rebuilt = await rebuildPending(feed, checkpoint, query);
  if (rebuilt) return rebuilt;
  const page = await feed.read({ ...query, after: checkpoint.cursor, limit: limits.webhookEventsMax, waitMs });
  return toBatch(page, checkpoint) ?? { next: page.next };
}

/** Returns undefined if the same range now gives a different body, because the types have changed or data was erased. */
async function rebuildPending(feed: EventFeed, checkpoint: Checkpoint, { types, signal }: Query): Promise<Batch | undefined> {
  const { cursor, pending } = checkpoint;
  if (pending === null) return undefined;
  const events: string[] = [];
  let page: FeedPage = { events: [], next: cursor, hasMore: true };
  while (page.hasMore && page.next < pending.next && events.length <= pending.count && !signal.aborted) {
    // One extra event reveals whether the range contains more than before.
    page = await feed.read({ types, signal, after: page.next, limit: pending.count + 1 });
    events.push(...page.events.filter((event) => parseEvent(event).id <= pending.next));
  }
  const batch = toBatch({ ...pending, events }, checkpoint);
  return batch?.id === pending.id ? batch : undefined;
}

/** The id is a hash of the body, so a receiver that deduplicates by id can never discard events that it has not seen. */
function toBatch(page: FeedPage, checkpoint: Checkpoint): Batch | undefined {
  const { events, next, hasMore } = page;
  if (events[0] === undefined) return undefined;
  const body = Buffer.from(`${pageJson(page).slice(0, -1)},"after":"${deliveredUpTo(checkpoint)}"}`);
  const id = `msg_${createHash('sha256').update(checkpoint.epoch).update(body).digest('hex').slice(0, 32)}`;
  return { id, count: events.length, next, hasMore, time: parseEvent(events[0]).time, body };
}

function parseEvent(json: string): { readonly id: string; readonly time: string } {
  return JSON.parse(json) as ReturnType<typeof parseEvent>;
}
