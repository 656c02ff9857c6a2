import type { Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import type { Database } from '../../projections/postgres/database.ts';
import type { Random } from '../../platform/random.ts';
import { newsChannel } from './session-table.ts';

// Tells each gateway which sessions have ended, with LISTEN and NOTIFY of PostgreSQL. It is in one of three states:
//
// Asleep: this gateway neither remembers nor watches a session.
// Listening: it sends itself a heartbeat every 250 ms. PostgreSQL delivers notifications in the order of their commits, so a heartbeat that came back
// proves that all earlier news have come too.
// Interrupted: the connection broke, or heartbeats do not come back. News may have been missed, so remembered sessions count no more.

/** How often a gateway sends itself a heartbeat while it remembers sessions: three times within `newsAgeMaxMs`. */
export const sessionHeartbeatMs = 250;

/** How old the last news may be while remembered sessions count. With what a look-up takes it stays below the promised second. */
const newsAgeMaxMs = 900;

/** When a heartbeat has not come back for this long, the gateway listens on a new connection. */
const heartbeatTimeoutMs = 5_000;

export interface SessionInvalidations {
  /** True when no session can have ended more than `newsAgeMaxMs` ago without this gateway knowing. */
  isFresh(): boolean;
  /** News are needed now: begin, if asleep. */
  wake(): void;
  close(): Promise<void>;
}

interface Listener {
  isNeeded(): boolean;
  ended(sessionId: string): void;
  /** News may have been missed. */
  missed(): void;
  /** Called with each heartbeat. */
  beat(): Promise<void>;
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
        if (heartbeats.areOverdue(clock.monotonicMs())) interrupted(new Error('heartbeats do not come back'));
        stopListening ??= await listen();
        await sendHeartbeat();
        await listener.beat();
        failing = false;
      } catch (cause) {
        if (!failing) logger.warn({ error: messageOf(cause) }, 'no news of ended sessions: every token is looked up until they come again');
        failing = true;
      }
      await clock.sleep(sessionHeartbeatMs, closing.signal);
    }
  }

  async function listen(): Promise<() => Promise<void>> {
    let isLost = false;
    const stop = await database.listen(newsChannel, hear, (cause) => {
      isLost = true;
      interrupted(cause);
    });
    if (isLost) throw new Error('the connection that listens was lost at once');
    // Sessions that were remembered before may have ended without news.
    listener.missed();
    return stop;
  }

  async function sendHeartbeat(): Promise<void> {
    const number = heartbeats.sent(clock.monotonicMs());
    await database.query({ name: 'session-beat', text: 'select pg_notify($1, $2)', values: [newsChannel, `beat ${self} ${number}`] });
  }

  function hear(payload: string): void {
    const [kind, about, number] = payload.split(' ');
    if (kind === 'ended' && about !== undefined) listener.ended(about);
    if (kind === 'beat' && about === self) heartbeats.cameBack(Number(number));
  }

  function interrupted(cause: unknown): void {
    logger.warn({ error: messageOf(cause) }, 'news of ended sessions were interrupted');
    heartbeats.reset();
    stopListening?.().catch(() => undefined);
    stopListening = undefined;
    listener.missed();
  }

  return {
    isFresh: () => heartbeats.newsAgeMs(clock.monotonicMs()) < newsAgeMaxMs,
    wake: () => wakeUp(),
    async close() {
      closing.abort();
      wakeUp();
      await running;
      await stopListening?.();
    },
  };
}

/** When heartbeats were sent, and which have come back. */
class Heartbeats {
  #count = 0;
  readonly #sentAt = new Map<number, number>();
  /** When the newest heartbeat that has come back was sent: all earlier news are here. */
  #newsAt = Number.NEGATIVE_INFINITY;

  /** Returns the number of the heartbeat. */
  sent(atMs: number): number {
    this.#count += 1;
    this.#sentAt.set(this.#count, atMs);
    return this.#count;
  }

  cameBack(number: number): void {
    this.#newsAt = this.#sentAt.get(number) ?? this.#newsAt;
    for (const sent of this.#sentAt.keys()) if (sent <= number) this.#sentAt.delete(sent);
  }

  newsAgeMs(nowMs: number): number {
    return nowMs - this.#newsAt;
  }

  areOverdue(nowMs: number): boolean {
    const [oldest] = this.#sentAt.values();
    return oldest !== undefined && nowMs - oldest > heartbeatTimeoutMs;
  }

  reset(): void {
    this.#sentAt.clear();
    this.#newsAt = Number.NEGATIVE_INFINITY;
  }
}

function messageOf(cause: unknown): string {
  return cause instanceof Error ? cause.message : String(cause);
}
