import type { UserId } from '../../../events/ids.ts';
import type { Position } from '../../../events/position.ts';
import type { LiveStream } from '../../../gateway/live/live-stream.ts';
import { SetsByKey } from '../../../platform/collections/large-collections.ts';
import type { FeedItem } from '../../model/live/feed-item.ts';
import type { FeedEvent, Watchers } from '../../model/live/watchers.ts';
import type { AnnouncementId } from './events.ts';

/** It contains no text. That is read when the item is sent, so a slow subscriber never receives a removed announcement. */
export class AnnouncementItem implements FeedItem {
  readonly loaded = true;
  readonly isRemoved = false;
  readonly announcementChanges = {};
  readonly position: Position;
  /** Set if the staff published, edited or removed an announcement. */
  readonly changedId: AnnouncementId | undefined;

  constructor(position: Position, changedId?: AnnouncementId) {
    this.position = position;
    this.changedId = changedId;
  }
}

/** The `announcementChanges` subscriptions of one gateway. */
export class AnnouncementWatchers implements Watchers {
  readonly #all = new Set<LiveStream<FeedItem>>();
  readonly #byViewer = new SetsByKey<UserId, LiveStream<FeedItem>>();

  /** Returns a function that unsubscribes. */
  join(viewerId: UserId, stream: LiveStream<FeedItem>, position: Position): () => void {
    this.#all.add(stream);
    this.#byViewer.add(viewerId, stream);
    stream.begin([new AnnouncementItem(position)]);
    return () => {
      this.#all.delete(stream);
      this.#byViewer.remove(viewerId, stream);
    };
  }

  async onEvents(events: readonly FeedEvent[]): Promise<void> {
    for (const { event, user, position } of events) {
      if (event.type === 'AnnouncementDismissed')
        for (const stream of this.#byViewer.get(user)) stream.push(new AnnouncementItem(position));
      if (event.type !== 'AnnouncementSaved' && event.type !== 'AnnouncementRemoved') continue;
      const item = new AnnouncementItem(position, event.announcementId);
      for (const stream of this.#all) stream.push(item);
    }
  }
}
