import type { Clock } from '../../../platform/clock.ts';
import { newCommandId } from '../../../events/ids.ts';
import { isRecord } from '../../../platform/json.ts';
import type { Logger } from '../../../platform/logger.ts';
import type { Random } from '../../../platform/random.ts';
import type { Transport } from '../../../transport/transport.ts';
import type { SlidingWindowCounters } from './sliding-window.ts';

export interface ReplicationPorts {
  readonly transport: Transport;
  readonly space: string;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

type Counted = readonly [key: string, amount: number];

interface Replication {
  publish(...counted: Counted): void;
  stop(): Promise<void>;
}

const kind = { type: 'RatesReport', format: 1 };
/** Counts are batched for this long, or until there are this many. */
const [batchMs, countsMax] = [50, 1_000];

/** Gateways publish their counts to each other. If a report is lost, an account can slightly exceed its limit. */
export function startReplication(
  { transport, space, clock, random, logger }: ReplicationPorts,
  counters: SlidingWindowCounters,
): Replication {
  const subject = `starling.${space}.rates`;
  const sender = newCommandId(random);
  const unsent: Counted[] = [];
  let cancel: (() => void) | undefined;

  const subscription = transport.subscribe(subject, ({ type, format, body }) => {
    if (type !== kind.type || format !== kind.format || !isRecord(body) || body['sender'] === sender || !Array.isArray(body['counts']))
      return;
    for (const [key, amount] of body['counts'].filter(isCounted)) counters.add(key, amount);
  });
  subscription.catch((error: unknown) =>
    logger.warn({ err: error }, 'cannot receive rate limit counts from other gateways; counting locally only'),
  );

  function send(): void {
    cancel?.();
    cancel = undefined;
    if (unsent.length > 0) transport.publish(subject, { ...kind, body: { sender, counts: unsent.splice(0) } });
  }

  return {
    publish(...counted: Counted): void {
      if (unsent.push(counted) >= countsMax) send();
      else cancel ??= clock.after(batchMs, send);
    },
    async stop(): Promise<void> {
      send();
      await subscription.then((stop) => stop()).catch(() => undefined);
    },
  };
}

const isCounted = (value: unknown): value is Counted => Array.isArray(value) && typeof value[0] === 'string' && value[1] <= countsMax;
