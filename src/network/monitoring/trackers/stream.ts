import type { Clock } from '../../../platform/clock.ts';
import type { TrackedMessage, TrackerStore } from './store.ts';
import { LiveStream, type LiveItem } from '../../../gateway/live/live-stream.ts';
import type { Edge } from '../../../gateway/connections.ts';

/** Subscriptions poll the database, because any node may have stored the messages. */
const pollMs = 300;
const batchSize = 100;

/** If an item waits for a slow subscriber, its visibility is rechecked: the post may have been deleted or hidden since. */
export class TrackedMessageItem implements LiveItem {
  readonly message: TrackedMessage;
  readonly trackedMessages: Edge<TrackedMessage>;
  readonly #clock: Clock;
  #checkedAt: number;
  isRemoved = false;

  constructor(message: TrackedMessage, edge: Edge<TrackedMessage>, clock: Clock) {
    this.message = message;
    this.trackedMessages = edge;
    this.#clock = clock;
    this.#checkedAt = clock.monotonicMs();
  }

  get loaded(): boolean {
    return this.#clock.monotonicMs() - this.#checkedAt < pollMs;
  }

  setVisible(isVisible: boolean): void {
    this.isRemoved = !isVisible;
    this.#checkedAt = this.#clock.monotonicMs();
  }
}

/** Streams a tracker's new messages. `after` is the number of the last row that the subscriber has received. */
export function streamTrackedMessages(options: {
  readonly store: TrackerStore;
  readonly tracker: string;
  readonly after: string;
  /** The same starting point, as a cursor. */
  readonly cursor: string;
  readonly clock: Clock;
  /** Filters out messages that the viewer cannot see. */
  readonly visible: (messages: readonly TrackedMessage[]) => Promise<readonly TrackedMessage[]>;
  readonly toEdge: (message: TrackedMessage) => Edge<TrackedMessage>;
}): LiveStream<TrackedMessageItem> {
  const { store, tracker, clock } = options;
  const ending = new AbortController();
  const stream = new LiveStream<TrackedMessageItem>({
    onEnd: () => ending.abort(),
    resumeTokenOf: (item) => item.trackedMessages.cursor,
    async load(items) {
      const visible = new Set(await options.visible(items.map(({ message }) => message)));
      for (const item of items) item.setVisible(visible.has(item.message));
    },
  });
  stream.begin([], options.cursor);
  const poll = async (): Promise<void> => {
    let last = options.after;
    while (!ending.signal.aborted) {
      const messages = await store.messages(tracker, { take: 'last', count: batchSize, before: last });
      // The store returns the newest first, but events are delivered in chronological order.
      const shown = await options.visible(messages);
      for (const message of shown.toReversed()) stream.push(new TrackedMessageItem(message, options.toEdge(message), clock));
      last = messages[0]?.number ?? last;
      if (messages.length < batchSize) await clock.sleep(pollMs, ending.signal);
    }
  };
  poll().catch((error: unknown) => stream.fail(error instanceof Error ? error : new Error(String(error))));
  return stream;
}
