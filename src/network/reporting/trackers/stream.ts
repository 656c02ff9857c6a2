import type { Clock } from '../../../platform/clock.ts';
import type { TrackedMessage, TrackerStore } from './store.ts';
import { LiveStream } from '../../../gateway/live/live-stream.ts';
import type { LiveItem } from '../../../gateway/live/live-stream.ts';
import type { Edge } from '../../../gateway/connections.ts';

/** How often a subscriber's tracker is asked for more. Any node may have kept it. */
const lookEveryMs = 300;
const messagesAtOnce = 100;

/** One that has waited for a slow subscriber is looked at again: its post may be gone or hidden by now. */
export class PushedMessage implements LiveItem {
  readonly message: TrackedMessage;
  readonly trackedMessages: Edge<TrackedMessage>;
  readonly #clock: Clock;
  #seenAt: number;
  gone = false;

  constructor(message: TrackedMessage, edge: Edge<TrackedMessage>, clock: Clock) {
    this.message = message;
    this.trackedMessages = edge;
    this.#clock = clock;
    this.#seenAt = clock.monotonicMs();
  }

  get loaded(): boolean {
    return this.#clock.monotonicMs() - this.#seenAt < lookEveryMs;
  }

  see(isVisible: boolean): void {
    this.gone = !isVisible;
    this.#seenAt = this.#clock.monotonicMs();
  }
}

/** A stream of what a tracker keeps, from one row on. `after`: the number of the last row that the subscriber has. */
export function followTracker(options: {
  readonly store: TrackerStore;
  readonly tracker: string;
  readonly after: string;
  readonly clock: Clock;
  /** Leaves out what the viewer may not see. */
  readonly visible: (messages: readonly TrackedMessage[]) => Promise<readonly TrackedMessage[]>;
  readonly edgeOf: (message: TrackedMessage) => Edge<TrackedMessage>;
}): LiveStream<PushedMessage> {
  const { store, tracker, clock } = options;
  const ending = new AbortController();
  const stream = new LiveStream<PushedMessage>({
    onEnd: () => ending.abort(),
    async load(items) {
      const visible = new Set(await options.visible(items.map(({ message }) => message)));
      for (const item of items) item.see(visible.has(item.message));
    },
  });
  const look = async (): Promise<void> => {
    let last = options.after;
    while (!ending.signal.aborted) {
      const messages = await store.messages(tracker, { take: 'last', count: messagesAtOnce, before: last });
      // Newest first, as in lists; pushes come in the order of time.
      const shown = await options.visible(messages);
      for (const message of shown.toReversed()) stream.push(new PushedMessage(message, options.edgeOf(message), clock));
      last = messages[0]?.number ?? last;
      if (messages.length < messagesAtOnce) await clock.sleep(lookEveryMs, ending.signal);
    }
  };
  look().catch((error: unknown) => stream.fail(error instanceof Error ? error : new Error(String(error))));
  return stream;
}
