import { packPosition, type Position } from '../../../../events/position.ts';
import { Entry, withCounts } from '../entry.ts';
import { PostItem } from './post-item.ts';
import type { FeedItem, Invalidations } from '../../../model/live/feed-item.ts';
import { checkNotBehind } from '../reads.ts';
import type { EnrichedEvent } from '../log/events.ts';
import type { TimelinePorts } from '../log/ports.ts';
import { NotificationItem, toRemovals } from './items.ts';
import type { DeliveryEvent } from './delivery-event.ts';
import type { RetryingReader } from '../log/retrying-reader.ts';
import type { UserId } from '../../../../events/ids.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import type { NotificationKind } from '../../notifications/notification.ts';

/**
 * A post that arrives later than this may have been deleted or hidden by events that are still unprocessed, so it is loaded from the read
 * model.
 */
export const lateMs = 500;

export interface NotifiedViewer {
  readonly viewerId: UserId;
  readonly kinds: readonly NotificationKind[];
}

type Ports = Pick<TimelinePorts, 'log' | 'readModel' | 'clock'>;

/** Loads the data that a batch's items need and their events do not contain. All subscribers share the result. */
export class ItemLoader {
  readonly #ports: Ports;
  readonly #reader: RetryingReader;

  constructor(ports: Ports, reader: RetryingReader) {
    this.#ports = ports;
    this.#reader = reader;
  }

  /** Adds a candidate notification for each of the `subscribers` whom an event may concern. `events` correspond to `enriched`. */
  async addNotifications(
    events: readonly DeliveryEvent[],
    enriched: readonly EnrichedEvent[],
    subscribers: Iterable<NotifiedViewer>,
  ): Promise<void> {
    const [plain, grouping] = [new Set<UserId>(), new Set<UserId>()];
    for (const { viewerId, kinds } of subscribers) (kinds.includes('THREAD') ? grouping : plain).add(viewerId);
    const among = [...new Set([...plain, ...grouping])];
    if (among.length === 0) return;
    const { log, readModel } = this.#ports;
    const groupThreads = grouping.size > 0;
    const causes = enriched.map((each, index) => ({
      ...each,
      ...each.logged,
      items: events[index]!.items,
      groupThreads,
    }));
    for (const { cause, recipient, reason } of await readModel.notificationRecipients(log.namespace, causes, among)) {
      const { event, user, position, items } = cause;
      const postId = 'postId' in event ? (event.postId as PostId) : null;
      if (reason === 'message') continue;
      if (plain.has(recipient) && reason !== 'thread') items.push(new NotificationItem(recipient, user, postId, position, false));
      if (grouping.has(recipient)) items.push(new NotificationItem(recipient, user, postId, position, true));
    }
  }

  /** Fills post items with the entries that the index has already built. `load` reads the others. */
  async reuseIndexEntries(
    items: readonly FeedItem[],
    enriched: readonly EnrichedEvent[],
    invalidations: Invalidations | undefined,
    needsCounts: boolean,
  ): Promise<void> {
    const { clock, readModel } = this.#ports;
    const now = clock.now();
    // An event and its items share the same `Position` object, so it works as a key.
    const built = new Map<Position, Entry>();
    for (const { position, time, entry } of enriched) if (entry && Math.abs(now - time) <= lateMs) built.set(position, entry);
    const posts = items.filter((item) => item instanceof PostItem).filter(({ position }) => built.has(position));
    if (posts.length === 0) return;
    // If this fails, `load` retries until the database is available.
    const counts = needsCounts ? await readModel.postCounts(posts.map(({ postId }) => postId)).catch(() => undefined) : undefined;
    for (const post of posts) {
      const [entry, found] = [built.get(post.position)!, counts?.get(post.postId)];
      post.entry = needsCounts ? found && new Entry(withCounts(entry.row, found), entry.repost, entry.mentionedIds) : entry;
      if (invalidations !== undefined) post.invalidate(invalidations);
    }
  }

  /** Loads the items that are not loaded yet. An item that was deleted or hidden is marked `isRemoved`. */
  async load(items: readonly FeedItem[]): Promise<void> {
    const posts = items.filter((item) => item instanceof PostItem).filter(({ loaded }) => !loaded);
    const rows = await this.#reader.readRows(posts, 'postsToDeliver');
    for (const post of posts) {
      const found = rows.get(post);
      // Do not overwrite a deletion that arrived during the query.
      if (!post.loaded) post.entry = found ? new Entry(found.row, post.repost, found.mentionedIds) : null;
    }
    await this.#loadNotifications(items.filter((item) => item instanceof NotificationItem));
  }

  async #loadNotifications(entries: readonly NotificationItem[]): Promise<void> {
    // An item can be invalidated during the query, and is then read again.
    for (let pending = entries; pending.length > 0 && !this.#reader.isClosed; pending = pending.filter(({ loaded }) => !loaded)) {
      await this.#reader.retry('read the notifications of a batch', async () => {
        const fills = pending.map((entry) => entry.startLoading());
        const { position, notifications } = await this.#ports.readModel.notificationsAt(pending);
        checkNotBehind(position, pending);
        for (const [index, fill] of fills.entries()) fill(notifications[index] ?? null);
      });
    }
  }

  /** Adds an item for each entry that the events removed from timelines. */
  async addRemovals(events: readonly DeliveryEvent[]): Promise<void> {
    // A purge moves the end of the entries, so it must be announced in case the read model applied it before the removal was.
    const deletions = events.flatMap(({ event, position, items }) =>
      event.type === 'PostDeleted' || event.type === 'PostPurged' || event.type === 'RepostUndone'
        ? { postId: event.postId, position, items }
        : [],
    );
    if (deletions.length === 0) return;
    await this.#reader.retry('read the deletions of a batch', async () => {
      const { position, entries } = await this.#ports.readModel.removedEntries([...new Set(deletions.map(({ postId }) => postId))]);
      checkNotBehind(position, deletions);
      const itemsAt = new Map(deletions.map((each) => [packPosition(each.position), each.items]));
      for (const removal of toRemovals(entries)) itemsAt.get(packPosition(removal.position))?.push(removal);
    });
  }
}
