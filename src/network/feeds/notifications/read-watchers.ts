import type { UserId } from '../../../events/ids.ts';
import { LiveStream, type LiveItem } from '../../../gateway/live/live-stream.ts';
import { SetsByKey } from '../../../platform/collections/large-collections.ts';
import type { Logger } from '../../../platform/logger.ts';
import type { Transport, Stop } from '../../../transport/transport.ts';
import type { Metrics } from '../../../platform/metrics.ts';
import { isRecord } from '../../../platform/json.ts';
import { MarkerChanges, type MarkerChangePorts, type OnMarkerChange } from './marker-changes.ts';

// An event has no content. The state is read when the event is sent, so one that is lost between gateways shows up with the next.

interface Ports extends MarkerChangePorts {
  readonly transport: Transport;
  readonly space: string;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

const kind = { type: 'NotificationsRead', format: 1 };
const field = 'readNotifications';
const newItem = () => ({ loaded: true, isRemoved: false, [field]: {} });

/** One gateway's `readNotifications` subscriptions. */
export class ReadWatchers {
  readonly changes: MarkerChanges;
  readonly #ports: Ports;
  readonly #subject: string;
  readonly #subscription: Promise<Stop>;
  readonly #byViewer = new SetsByKey<UserId, LiveStream<LiveItem>>();

  /** `onChange` must drop what is cached. `onRead` follows it if a count may have fallen. */
  constructor(ports: Ports, onChange: OnMarkerChange, onRead: (user: UserId) => void) {
    this.changes = new MarkerChanges(ports, onChange);
    this.#ports = ports;
    this.#subject = `starling.${ports.space}.read`;
    this.#subscription = ports.transport.subscribe(this.#subject, ({ type, format, body }) => {
      if (type !== kind.type || format !== kind.format || !isRecord(body)) return;
      const user = body['user'] as UserId;
      // This message can overtake the announcement, and the subscribers must not get a cached count.
      onChange(user);
      onRead(user);
      for (const stream of this.#byViewer.get(user)) stream.push(newItem());
    });
    this.#subscription.catch((error: unknown) => ports.logger.warn({ err: error }, 'could not subscribe to read notifications'));
  }

  /** The first event is sent at once. */
  watch(viewerId: UserId): LiveStream<LiveItem> {
    const { subscribers } = this.#ports.metrics;
    const stream: LiveStream<LiveItem> = new LiveStream({
      onEnd: () => {
        this.#byViewer.remove(viewerId, stream);
        subscribers.dec({ field });
      },
    });
    subscribers.inc({ field });
    this.#byViewer.add(viewerId, stream);
    stream.begin([newItem()]);
    return stream;
  }

  /** Notifies the user's subscriptions and the caches on all gateways. */
  publish(user: UserId): Promise<void> {
    this.#ports.transport.publish(this.#subject, { ...kind, body: { user } });
    return this.changes.announce(user);
  }

  async close(): Promise<void> {
    await this.changes.close();
    await this.#subscription.then((stop) => stop()).catch(() => undefined);
  }
}
