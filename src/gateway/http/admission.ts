import type { ServerResponse } from 'node:http';
import type { Clock } from '../../platform/clock.ts';
import { limits } from '../../config/limits.ts';
import { apiError, retryAfterMs } from '../errors.ts';

// Admission control keeps an overloaded gateway close to its peak throughput.
//
// Requests start immediately unless the event loop or the database is lagging. In that case concurrency is limited, and the rest wait in a
// cheap queue. A queued request is dropped if its client disconnects, and rejected after `limits.requestWaitMs`, so no work is wasted on
// clients that have given up.
//
// Node accepts one connection per event loop turn, and a busy gateway has fewer than 100 turns per second. After a new connection, requests
// are therefore held until a turn passes without another one. Those turns are short, so new clients wait no longer than connected ones.

/**
 * Concurrency limits while the database or the gateway is lagging. The second is higher because many commands share one fsync of the log.
 */
const busyDatabaseConcurrency = 16;
const busyGatewayConcurrency = 64;

/** Requests started per event loop turn. The duration of the next turn shows whether the gateway is overloaded. */
const admittedPerTurnMax = 16;

/** The gateway is lagging if an event loop turn takes longer than this. */
const longTurnMs = 20;

/** The longest that new connections can hold back requests. */
const connectingMsMax = 20;

/** The polling interval while the gateway is at capacity. */
const capacityPollMs = 2;

interface QueuedRequest {
  readonly response: ServerResponse;
  readonly since: number;
  readonly begin: (error?: Error) => void;
}

export class Admission {
  readonly #clock: Clock;
  readonly #isDatabaseBusy: () => boolean;
  /** Oldest first. */
  readonly #waiting: QueuedRequest[] = [];
  /**
   * A counter rather than a Set: the hash tables that V8 discards as a Set changes would retain finished requests until the next full GC.
   */
  #running = 0;
  #admittedInTurn = 0;
  #isLagging = false;
  #hasNextTurn = false;
  #hasConnectedInTurn = false;
  /** Set while new connections have priority. */
  #connectingSince: number | undefined;

  constructor({ clock, isDatabaseBusy }: { readonly clock: Clock; readonly isDatabaseBusy: () => boolean }) {
    this.#clock = clock;
    this.#isDatabaseBusy = isDatabaseBusy;
  }

  /** Calls `begin` when the request is admitted, or with OVERLOADED if it waited too long. Never calls it if the client disconnects. */
  enter(response: ServerResponse, begin: (error?: Error) => void): void {
    this.#waiting.push({ response, since: this.#clock.monotonicMs(), begin });
    this.#admitWaiting();
  }

  /** Records an accepted connection. More may be waiting in the listen backlog. */
  recordConnection(): void {
    this.#hasConnectedInTurn = true;
    this.#connectingSince ??= this.#clock.monotonicMs();
    this.#scheduleTurn();
  }

  #admitWaiting(): void {
    this.#rejectExpired();
    while (this.#waiting.length > 0 && this.#admittedInTurn < admittedPerTurnMax && this.#hasCapacity()) this.#admitNext();
    this.#scheduleTurn();
  }

  #scheduleTurn(): void {
    const isImmediate = this.#admittedInTurn > 0 || this.#connectingSince !== undefined;
    if (this.#hasNextTurn || (this.#waiting.length === 0 && !isImmediate)) return;
    this.#hasNextTurn = true;
    const scheduledAt = this.#clock.monotonicMs();
    if (isImmediate) setImmediate(() => this.#turn(scheduledAt));
    else this.#clock.after(capacityPollMs, () => this.#turn(scheduledAt + capacityPollMs));
  }

  #turn(scheduledAt: number): void {
    const now = this.#clock.monotonicMs();
    const since = this.#connectingSince;
    // A turn that starts no requests is always short, so it does not show that the lag is over.
    this.#isLagging = now - scheduledAt > longTurnMs || (this.#isLagging && since !== undefined && this.#admittedInTurn === 0);
    if (since !== undefined && (!this.#hasConnectedInTurn || now - since >= connectingMsMax)) this.#connectingSince = undefined;
    this.#hasNextTurn = false;
    this.#hasConnectedInTurn = false;
    this.#admittedInTurn = 0;
    this.#admitWaiting();
  }

  #hasCapacity(): boolean {
    if (this.#connectingSince !== undefined) return false;
    if (this.#running < busyDatabaseConcurrency) return true;
    return !(this.#isLagging && this.#running >= busyGatewayConcurrency) && !this.#isDatabaseBusy();
  }

  #rejectExpired(): void {
    const cutoff = this.#clock.monotonicMs() - limits.requestWaitMs;
    while (this.#waiting[0] !== undefined && this.#waiting[0].since <= cutoff) {
      const { response, begin } = this.#waiting.shift()!;
      if (!isDisconnected(response)) begin(apiError('OVERLOADED', undefined, { retryAfterMs }));
    }
  }

  #admitNext(): void {
    const { response, begin } = this.#waiting.shift()!;
    if (isDisconnected(response)) return;
    this.#admittedInTurn += 1;
    this.#running += 1;
    const { socket } = response.req;
    let isRunning = true;
    const end = () => {
      socket.off('close', end);
      if (isRunning) this.#running -= 1;
      isRunning = false;
    };
    response.once('close', end);
    // With HTTP pipelining, only the first response emits `close` when the connection drops.
    socket.setMaxListeners(0).once('close', end);
    begin();
  }
}

function isDisconnected({ req }: ServerResponse): boolean {
  return req.socket.destroyed;
}
