import type { Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import type { Database } from '../../projections/postgres/database.ts';
import type { Random } from '../../platform/random.ts';
import { invalidationChannel } from './session-table.ts';

// Notifies every gateway of ended sessions through PostgreSQL's LISTEN/NOTIFY. The listener has three states:
//
// Idle: the gateway has no cached or watched sessions.
// Listening: the gateway sends itself a heartbeat every 250 ms. PostgreSQL delivers notifications in commit order, so receiving a heartbeat
// proves that all earlier notifications have arrived.
// Interrupted: the connection failed or heartbeats timed out. Notifications may have been lost, so the session cache cannot be trusted.

/** Three heartbeats fit within `stalenessMsMax`. */
export const sessionHeartbeatMs = 250;

/**
 * The session cache is bypassed once the last received heartbeat is this old. That leaves time for a lookup within the one-second
 * revocation guarantee.
 */
const stalenessMsMax = 900;

/** The listener reconnects if a heartbeat does not arrive within this time. */
const heartbeatTimeoutMs = 5_000;

export interface SessionInvalidations {
  /** True if this gateway knows of every session that ended more than `stalenessMsMax` ago. */
  isFresh(): boolean;
  /** Starts listening, if idle. */
  wake(): void;
  close(): Promise<void>;
}

interface Listener {
  isNeeded(): boolean;
  ended(sessionId: string): void;
  /** Called when notifications may have been lost. */
  missed(): void;
  /** Called with each heartbeat. */
  onHeartbeat(): Promise<void>;
}

export function startSessionInvalidations(
  ports: { database: Database; clock: Clock; random: Random; logger: Logger },
  listener: Listener,
): SessionInvalidations {
  const { database, clock, logger } = ports;
  const self = Buffer.from(ports.random.bytes(9)).toString('base64url');
  const heartbeats = new Heartbeats();
  const closing = new AbortController();
  let failing = false;
  let stopListening: (() => Promise<void>) | undefined;
  let wakeUp: () => void = () => undefined;
  const running = run();

  async function run(): Promise<void> {
    while (!closing.signal.aborted) {
      if (!listener.isNeeded()) {
        await new Promise<void>((resolve) => (wakeUp = resolve));
        continue;
      }
      try {
        if (heartbeats.areOverdue(clock.monotonicMs())) interrupted(new Error('heartbeat timed out'));
        stopListening ??= await listen();
        await sendHeartbeat();
        await listener.onHeartbeat();
        failing = false;
      } catch (cause) {
        if (!failing)
          logger.warn(
            { error: messageOf(cause) },
            'cannot receive session invalidations; checking every token in the database until they resume',
          );
        failing = true;
      }
      await clock.sleep(sessionHeartbeatMs, closing.signal);
    }
  }

  async function listen(): Promise<() => Promise<void>> {
    let isLost = false;
    const stop = await database.listen(invalidationChannel, onNotification, (cause) => {
      isLost = true;
      interrupted(cause);
    });
    if (isLost) throw new Error('the LISTEN connection closed immediately');
    // Cached sessions may have ended while nothing was listening.
    listener.missed();
    return stop;
  }

  async function sendHeartbeat(): Promise<void> {
    const number = heartbeats.sent(clock.monotonicMs());
    await database.query({
      name: 'session-beat',
      text: 'select pg_notify($1, $2)',
      values: [invalidationChannel, `beat ${self} ${number}`],
    });
  }

  function onNotification(payload: string): void {
    const [kind, subject, number] = payload.split(' ');
    if (kind === 'ended' && subject !== undefined) listener.ended(subject);
    if (kind === 'beat' && subject === self) heartbeats.received(Number(number));
  }

  function interrupted(cause: unknown): void {
    logger.warn({ error: messageOf(cause) }, 'session invalidation listener disconnected');
    heartbeats.reset();
    stopListening?.().catch(() => undefined);
    stopListening = undefined;
    listener.missed();
  }

  return {
    isFresh: () => heartbeats.stalenessMs(clock.monotonicMs()) < stalenessMsMax,
    wake: () => wakeUp(),
    async close() {
      closing.abort();
      wakeUp();
      await running;
      await stopListening?.();
    },
  };
}

class Heartbeats {
  #count = 0;
  readonly #sentAt = new Map<number, number>();
  /** The send time of the latest received heartbeat. All earlier notifications have arrived. */
  #confirmedAt = Number.NEGATIVE_INFINITY;

  /** Returns the heartbeat's sequence number. */
  sent(atMs: number): number {
    this.#count += 1;
    this.#sentAt.set(this.#count, atMs);
    return this.#count;
  }

  received(number: number): void {
    this.#confirmedAt = this.#sentAt.get(number) ?? this.#confirmedAt;
    for (const sent of this.#sentAt.keys()) if (sent <= number) this.#sentAt.delete(sent);
  }

  stalenessMs(nowMs: number): number {
    return nowMs - this.#confirmedAt;
  }

  areOverdue(nowMs: number): boolean {
    const [oldest] = this.#sentAt.values();
    return oldest !== undefined && nowMs - oldest > heartbeatTimeoutMs;
  }

  reset(): void {
    this.#sentAt.clear();
    this.#confirmedAt = Number.NEGATIVE_INFINITY;
  }
}

function messageOf(cause: unknown): string {
  return cause instanceof Error ? cause.message : String(cause);
}
