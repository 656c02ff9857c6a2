import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { comparePositions, type Position } from '../../../../events/position.ts';
import type { LiveStream } from '../../../../gateway/live/live-stream.ts';
import type { Clock } from '../../../../platform/clock.ts';
import { SetsByKey } from '../../../../platform/collections/large-collections.ts';
import type { FeedItem } from '../../../model/live/feed-item.ts';
import type { FeedEvent } from '../../../model/live/watchers.ts';
import type { LiveFeed } from '../../timelines/subscriptions/live-feed.ts';
import { usersConcernedBy } from '../concerned.ts';
import { selectedKinds } from '../notification.ts';

// An event has no content, so a client never merges notifications itself. It reads the badge when the event is sent, and its list again.

export interface NotificationChange {
  readonly position: Position;
  /** Receives each badge that the subscriber selects. */
  readonly badges: number[];
}

/** A popular post would otherwise make its author's devices reload for each like. */
const pauseMs = 500;

const allKinds = selectedKinds({ groupThreads: true });

const isEmpty = ({ badges }: NotificationChange): boolean => badges.length > 0 && badges.every((badge) => badge === 0);

function toItem(change: NotificationChange): FeedItem & { readonly notificationChanges: NotificationChange } {
  return { loaded: true, isRemoved: false, position: change.position, notificationChanges: change };
}

/** One gateway's `notificationChanges` subscriptions. */
export class NotificationWatchers {
  readonly #liveFeed: LiveFeed;
  readonly #ports: { readonly clock: Clock; readonly namespace: string };
  readonly #byViewer = new SetsByKey<UserId, () => void>();
  #position: Position | undefined;
  /** The number of batches with an event that could concern anyone, such as a deletion. */
  #generalChanges = 0;

  constructor(liveFeed: LiveFeed, clock: Clock, namespace: string) {
    this.#liveFeed = liveFeed;
    this.#ports = { clock, namespace };
  }

  /** The first event is sent at once. */
  watch(viewerId: UserId): Promise<LiveStream<FeedItem>> {
    return this.#liveFeed.watch('notificationChanges', this, (stream, position) => {
      if (!this.#position || comparePositions(position, this.#position) > 0) this.#position = position;
      let last = { change: this.#newChange(), generalChanges: this.#generalChanges };
      const send = this.#throttle(() => {
        last = { change: this.#newChange(), generalChanges: this.#generalChanges };
        stream.push(toItem(last.change));
      });
      // Sending each general change at once would make all clients reload together, and an empty badge has nothing to lose.
      const stopRechecks = this.#repeat(() => {
        if (last.generalChanges !== this.#generalChanges && !isEmpty(last.change)) send();
      });
      // Only the read model knows whom a reply in a followed thread or an edit notifies.
      const arrivals = this.#liveFeed.notifications(viewerId, position, allKinds);
      arrivals.attach({
        whenWritable: () => undefined,
        deliver: () => void send(),
        ended: (error) => (error ? stream.fail(error) : stream.end()),
      });
      this.#byViewer.add(viewerId, send);
      stream.begin([toItem(last.change)]);
      return () => {
        stopRechecks();
        this.#byViewer.remove(viewerId, send);
        arrivals.end();
      };
    });
  }

  /** Finds the events that take a notification away. Whoever caused a general change hears of it at once. */
  async onEvents(events: readonly FeedEvent[]): Promise<void> {
    this.#position = events.at(-1)!.position;
    const concerned = events.map(({ event, user }) => usersConcernedBy(event, user, this.#ports.namespace));
    for (const user of new Set(concerned.flatMap((users, index) => (users === 'everyone' ? events[index]!.user : users))))
      this.onChange(user);
    if (concerned.includes('everyone')) this.#generalChanges += 1;
  }

  onChange(user: UserId): void {
    for (const send of this.#byViewer.get(user)) send();
  }

  #newChange(): NotificationChange {
    return { position: this.#position!, badges: [] };
  }

  /** Returns a function that stops it. */
  #repeat(work: () => void): () => void {
    const schedule = (): (() => void) =>
      this.#ports.clock.after(limits.badgeRecheckMs, () => {
        cancel = schedule();
        work();
      });
    let cancel = schedule();
    return () => cancel();
  }

  /** The first call runs at once. Any number of calls during the pause after it cause one more. */
  #throttle(work: () => void): () => void {
    let state: 'idle' | 'paused' | 'due' = 'idle';
    const run = (): void => {
      state = 'paused';
      work();
      this.#ports.clock.after(pauseMs, () => (state === 'due' ? run() : (state = 'idle')));
    };
    return () => (state === 'idle' ? run() : void (state = 'due'));
  }
}
