import type { UserId } from '../../../events/ids.ts';
import { LiveStream, type LiveItem } from '../../../gateway/live/live-stream.ts';
import { SetsByKey } from '../../../platform/collections/large-collections.ts';
import type { Logger } from '../../../platform/logger.ts';
import type { Transport, Stop } from '../../../transport/transport.ts';
import type { Metrics } from '../../../platform/metrics.ts';
import { isRecord } from '../../../platform/json.ts';

// An event has no content. The state is read when the event is sent, so one that is lost between gateways shows up with the next.

interface Ports {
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
  readonly #ports: Ports;
  readonly #subject: string;
  readonly #subscription: Promise<Stop>;
  readonly #byViewer = new SetsByKey<UserId, LiveStream<LiveItem>>();

  constructor(ports: Ports) {
    this.#ports = ports;
    this.#subject = `starling.${ports.space}.read`;
    this.#subscription = ports.transport.subscribe(this.#subject, ({ type, format, body }) => {
      if (type === kind.type && format === kind.format && isRecord(body))
        for (const stream of this.#byViewer.get(body['user'] as UserId)) stream.push(newItem());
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

  /** Notifies the user's subscriptions on all gateways. */
  publish(user: UserId): void {
    this.#ports.transport.publish(this.#subject, { ...kind, body: { user } });
  }

  async close(): Promise<void> {
    await this.#subscription.then((stop) => stop()).catch(() => undefined);
  }
}
