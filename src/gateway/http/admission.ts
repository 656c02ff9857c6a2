import type { ServerResponse } from 'node:http';
import type { Clock } from '../../platform/clock.ts';
import { limits } from '../../config/limits.ts';
import { apiError, retryAfterMs } from '../errors.ts';

// Admission control: an overloaded gateway goes on answering about as many requests as it can.
//
// A request begins at once, unless the gateway or its database is behind. Then few run at a time, and the others wait, which costs next to nothing.
// A request is dropped when its client has gone, and refused after `limits.requestWaitMs`. So nobody works for clients that have given up.
//
// Node takes a single new connection in each turn of the event loop, and a busy gateway has fewer than a hundred turns in a second. So after a
// new connection no request begins until a turn has brought none. Such turns are short, and those who connect wait no longer than the others.

/** Requests that run at the same time while the database is behind, or the gateway. The second is more, since many commands share one sync of the log. */
const runningMaxOfDatabase = 16;
const runningMaxOfGateway = 64;

/** Requests that begin in one turn of the event loop: how long the next one takes shows whether they are too many. */
const beginInTurnMax = 16;

/** A gateway whose turn of the event loop took longer is behind. */
const longTurnMs = 20;

/** However many connections come, requests get a turn after this time. */
const connectingMaxMs = 20;

/** Pause before looking again whether there is room. */
const fullPauseMs = 2;

interface Waiting {
  readonly response: ServerResponse;
  readonly since: number;
  readonly begin: (refusal?: Error) => void;
}

export class Admission {
  readonly #clock: Clock;
  readonly #isDatabaseBusy: () => boolean;
  /** The oldest first. */
  readonly #waiting: Waiting[] = [];
  /** No set: the tables that V8 drops as a set changes would keep ended requests alive until the next full collection. */
  #running = 0;
  #begunInTurn = 0;
  #isBehind = false;
  #hasNextTurn = false;
  #hasConnectedInTurn = false;
  /** Undefined unless new connections go first. */
  #connectingSince: number | undefined;

  constructor({ clock, isDatabaseBusy }: { readonly clock: Clock; readonly isDatabaseBusy: () => boolean }) {
    this.#clock = clock;
    this.#isDatabaseBusy = isDatabaseBusy;
  }

  /** Calls `begin` when it is the request's turn, with OVERLOADED when that takes too long, and never when the client goes away. */
  enter(response: ServerResponse, begin: (refusal?: Error) => void): void {
    this.#waiting.push({ response, since: this.#clock.monotonicMs(), begin });
    this.#beginWaiting();
  }

  /** The server has taken a new connection. More may wait behind it. */
  noteConnection(): void {
    this.#hasConnectedInTurn = true;
    this.#connectingSince ??= this.#clock.monotonicMs();
    this.#planTurn();
  }

  #beginWaiting(): void {
    this.#refuseLate();
    while (this.#waiting.length > 0 && this.#begunInTurn < beginInTurnMax && this.#hasRoom()) this.#beginFirst();
    this.#planTurn();
  }

  #planTurn(): void {
    const isAtOnce = this.#begunInTurn > 0 || this.#connectingSince !== undefined;
    if (this.#hasNextTurn || (this.#waiting.length === 0 && !isAtOnce)) return;
    this.#hasNextTurn = true;
    const plannedAt = this.#clock.monotonicMs();
    if (isAtOnce) setImmediate(() => this.#turn(plannedAt));
    else this.#clock.after(fullPauseMs, () => this.#turn(plannedAt + fullPauseMs));
  }

  #turn(plannedAt: number): void {
    const now = this.#clock.monotonicMs();
    const since = this.#connectingSince;
    // A turn in which nothing begins is short, also on a gateway that is behind.
    this.#isBehind = now - plannedAt > longTurnMs || (this.#isBehind && since !== undefined && this.#begunInTurn === 0);
    if (since !== undefined && (!this.#hasConnectedInTurn || now - since >= connectingMaxMs)) this.#connectingSince = undefined;
    this.#hasNextTurn = false;
    this.#hasConnectedInTurn = false;
    this.#begunInTurn = 0;
    this.#beginWaiting();
  }

  #hasRoom(): boolean {
    if (this.#connectingSince !== undefined) return false;
    if (this.#running < runningMaxOfDatabase) return true;
    return !(this.#isBehind && this.#running >= runningMaxOfGateway) && !this.#isDatabaseBusy();
  }

  #refuseLate(): void {
    const lateSince = this.#clock.monotonicMs() - limits.requestWaitMs;
    while (this.#waiting[0] !== undefined && this.#waiting[0].since <= lateSince) {
      const { response, begin } = this.#waiting.shift()!;
      if (!isGone(response)) begin(apiError('OVERLOADED', undefined, { retryAfterMs }));
    }
  }

  #beginFirst(): void {
    const { response, begin } = this.#waiting.shift()!;
    if (isGone(response)) return;
    this.#begunInTurn += 1;
    this.#running += 1;
    const { socket } = response.req;
    let isRunning = true;
    const end = () => {
      socket.off('close', end);
      if (isRunning) this.#running -= 1;
      isRunning = false;
    };
    response.once('close', end);
    // Where a client sends many requests without waiting, only the first response hears that the connection broke.
    socket.setMaxListeners(0).once('close', end);
    begin();
  }
}

function isGone({ req }: ServerResponse): boolean {
  return req.socket.destroyed;
}
