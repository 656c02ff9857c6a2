import { connect, type Socket } from 'node:net';
import { build, type Histogram } from 'hdr-histogram-js';

// An HTTP/1.1 load generator on raw keep-alive sockets. A general-purpose client costs more per request than the baseline gateway, so it
// would be the bottleneck.

/** What to send where. Request number `i` carries `tokens[i % tokens.length]` and `bodies[i % bodies.length]`. */
export interface LoadPlan {
  readonly port: number;
  readonly connections: number;
  /** Session tokens. If empty, requests are anonymous. */
  readonly tokens: readonly string[];
  /** JSON-encoded GraphQL requests. */
  readonly bodies: readonly string[];
  /** Sends GET requests for this path instead. */
  readonly path?: string;
  /** A response without this substring counts as a failure. */
  readonly expect: string;
  /** The response to request number `i` also fails unless it ends with `endings[i % endings.length]`. */
  readonly endings?: readonly string[];
  /** Repeats a request until its response contains `expect`. Closed loop only. */
  readonly pollUntilExpected?: boolean;
  /** The load stops after `forMs` or `requestsMax`, whichever comes first. */
  readonly forMs: number;
  readonly requestsMax?: number;
  /** The index of the first request, so that a round can continue where the previous one stopped. */
  readonly from?: number;
  /**
   * If set, requests start on a fixed schedule (open loop). Otherwise each connection sends its next request when it gets a response
   * (closed loop).
   */
  readonly ratePerSecond?: number;
}

export interface LoadResult {
  /** Successful responses within the time limit. */
  readonly succeeded: number;
  readonly failed: number;
  /** The first unexpected response, truncated. */
  readonly firstFailure?: string;
  readonly elapsedMs: number;
  readonly perSecond: number;
  /** All requests and the time until the last response, including those that were in flight at the time limit. */
  readonly total: { readonly operations: number; readonly seconds: number };
  /** Measured from the scheduled start of each request to the end of its response. Open loop only. */
  readonly latencyMs?: Percentiles;
}

export interface Percentiles {
  readonly p50: number;
  readonly p90: number;
  readonly p99: number;
  readonly p999: number;
  readonly max: number;
}

/** The timeout for requests that are still in flight at the end. */
const stragglersMs = 20_000;

/** @throws if a connection fails or requests are still in flight after the timeout. */
export async function runLoad(plan: LoadPlan): Promise<LoadResult> {
  const state = new LoadRun(plan);
  await Promise.all(Array.from({ length: plan.connections }, () => state.open()));
  return state.run();
}

class LoadRun {
  readonly #plan: LoadPlan;
  readonly #heads: readonly string[];
  readonly #tails: readonly string[];
  readonly #expect: Buffer;
  readonly #connections: Connection[] = [];
  readonly #idle: Connection[] = [];
  readonly #histogram: Histogram = build({
    lowestDiscernibleValue: 1,
    highestTrackableValue: 120_000_000,
    numberOfSignificantValueDigits: 3,
  });
  /** The scheduled start times of requests that are waiting for a connection, oldest first. */
  readonly #waiting: number[] = [];
  #waitingFrom = 0;
  #next: number;
  #sent = 0;
  #succeeded = 0;
  #failed = 0;
  #firstFailure: string | undefined;
  #outstanding = 0;
  #endsAt = Infinity;
  #allStarted = false;
  #lastResponseAt = 0;
  #settle: { resolve: () => void; reject: (cause: Error) => void } | undefined;
  #broken: Error | undefined;

  constructor(plan: LoadPlan) {
    this.#plan = plan;
    const start = plan.path
      ? `GET ${plan.path} HTTP/1.1\r\nHost: localhost\r\n`
      : 'POST /graphql HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n';
    this.#heads = plan.tokens.length === 0 ? [start] : plan.tokens.map((token) => `${start}Authorization: Bearer ${token}\r\n`);
    this.#tails = plan.path ? ['\r\n'] : plan.bodies.map((body) => `Content-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`);
    this.#expect = Buffer.from(plan.expect);
    this.#next = plan.from ?? 0;
  }

  async open(): Promise<void> {
    const connection = await Connection.open(
      this.#plan.port,
      (status, body, from, to) => this.#onResponse(connection, status, body, from, to),
      (cause) => this.#onBroken(cause),
    );
    this.#connections.push(connection);
  }

  async run(): Promise<LoadResult> {
    const { forMs, ratePerSecond } = this.#plan;
    const startedAt = performance.now();
    this.#endsAt = startedAt + forMs;
    try {
      await new Promise<void>((resolve, reject) => {
        this.#settle = { resolve, reject };
        if (this.#broken !== undefined) return reject(this.#broken);
        if (ratePerSecond === undefined) for (const connection of this.#connections) this.#send(connection, startedAt);
        else {
          this.#idle.push(...this.#connections);
          this.#tick(1_000 / ratePerSecond, startedAt);
        }
        setTimeout(() => reject(new Error(`load: ${this.#outstanding} requests got no response`)), forMs + stragglersMs).unref();
      });
    } finally {
      for (const connection of this.#connections) connection.close();
    }
    // A run limited by request count ends at its last response. A run limited by time ends at its deadline.
    const elapsedMs = (this.#ended() ? Math.min(this.#lastResponseAt, this.#endsAt) : this.#endsAt) - startedAt;
    return {
      succeeded: this.#succeeded,
      failed: this.#failed,
      ...(this.#firstFailure === undefined ? {} : { firstFailure: this.#firstFailure }),
      elapsedMs,
      perSecond: (this.#succeeded * 1_000) / elapsedMs,
      total: { operations: this.#sent, seconds: (this.#lastResponseAt - startedAt) / 1_000 },
      ...(ratePerSecond === undefined ? {} : { latencyMs: percentiles(this.#histogram) }),
    };
  }

  #ended(): boolean {
    return this.#sent >= (this.#plan.requestsMax ?? Infinity);
  }

  /** Starts the requests that are due. The 1 ms timer resolution is included in the measured latency. */
  #tick(everyMs: number, dueAt: number): void {
    const now = performance.now();
    let due = dueAt;
    // Stop half a step early to allow for floating-point error.
    const last = this.#endsAt - everyMs / 2;
    for (; due <= now && due < last && !this.#ended(); due += everyMs) {
      // The connections take turns, because a server closes one that stays unused.
      const connection = this.#idle.shift();
      if (connection === undefined) this.#waiting.push(due);
      else this.#send(connection, due);
    }
    if (due < last && !this.#ended()) setTimeout(() => this.#tick(everyMs, due), 1);
    else {
      this.#allStarted = true;
      this.#finishIfDone();
    }
  }

  #send(connection: Connection, intendedAt: number): void {
    const index = this.#next++;
    this.#sent++;
    this.#outstanding++;
    connection.intendedAt = intendedAt;
    connection.ending = this.#plan.endings?.[index % this.#plan.endings.length] ?? '';
    connection.send(this.#heads[index % this.#heads.length]! + this.#tails[index % this.#tails.length]!);
  }

  #onResponse(connection: Connection, status: number, body: Buffer, from: number, to: number): void {
    const now = performance.now();
    const found = body.indexOf(this.#expect, from);
    if (this.#plan.pollUntilExpected && status === 200 && (found < 0 || found >= to) && now < this.#endsAt) return connection.sendAgain();
    this.#outstanding--;
    if (status !== 200 || found < 0 || found >= to) this.#onFailure(status, body.toString('utf8', from, Math.min(to, from + 400)));
    else if (body.toString('latin1', to - connection.ending.length, to) !== connection.ending)
      this.#onFailure(status, `…${body.toString('utf8', Math.max(from, to - 400), to)}`);
    else if (this.#plan.ratePerSecond !== undefined) {
      this.#succeeded++;
      this.#histogram.recordValue(Math.max(1, Math.round((now - connection.intendedAt) * 1_000)));
    } else if (now <= this.#endsAt) this.#succeeded++;
    this.#lastResponseAt = now;
    if (this.#plan.ratePerSecond === undefined) {
      if (now < this.#endsAt && !this.#ended()) return this.#send(connection, now);
    } else if (this.#waitingFrom < this.#waiting.length) return this.#send(connection, this.#waiting[this.#waitingFrom++]!);
    else this.#idle.push(connection);
    this.#finishIfDone();
  }

  #onFailure(status: number, body: string): void {
    this.#failed++;
    this.#firstFailure ??= `HTTP ${status}: ${body}`;
  }

  #finishIfDone(): void {
    // A closed loop gets here only when a connection stops sending. An open loop sets the flag explicitly.
    const allStarted = this.#allStarted || this.#plan.ratePerSecond === undefined;
    if (allStarted && this.#outstanding === 0 && this.#waitingFrom === this.#waiting.length) this.#settle?.resolve();
  }

  #onBroken(cause: Error): void {
    this.#broken = cause;
    this.#settle?.reject(cause);
  }
}

type OnResponse = (status: number, body: Buffer, from: number, to: number) => void;

/** A keep-alive connection with at most one request in flight. */
class Connection {
  intendedAt = 0;
  ending = '';
  readonly #socket: Socket;
  readonly #onResponse: OnResponse;
  #pending: Buffer | undefined;
  #request = '';

  private constructor(socket: Socket, onResponse: OnResponse, onBroken: (cause: Error) => void) {
    this.#socket = socket;
    this.#onResponse = onResponse;
    socket.setNoDelay(true);
    socket.on('data', (chunk: Buffer) => this.#onData(chunk));
    socket.on('error', onBroken);
    socket.on('end', () => onBroken(new Error('load: the server closed a connection')));
  }

  static async open(port: number, onResponse: OnResponse, onBroken: (cause: Error) => void): Promise<Connection> {
    const socket = connect({ port, host: '127.0.0.1' });
    await new Promise<void>((resolve, reject) => {
      socket.once('connect', resolve);
      socket.once('error', reject);
    });
    return new Connection(socket, onResponse, onBroken);
  }

  send(request: string): void {
    this.#request = request;
    this.#socket.write(request);
  }

  sendAgain(): void {
    this.#socket.write(this.#request);
  }

  close(): void {
    this.#socket.removeAllListeners('end').destroy();
  }

  #onData(chunk: Buffer): void {
    const data = this.#pending === undefined ? chunk : Buffer.concat([this.#pending, chunk]);
    const headEnd = data.indexOf('\r\n\r\n');
    if (headEnd >= 0) {
      const head = data.toString('latin1', 0, headEnd).toLowerCase();
      const at = head.indexOf('\r\ncontent-length:');
      if (at < 0) throw new Error(`load: a response has no Content-Length: ${head}`);
      const end = headEnd + 4 + Number.parseInt(head.slice(at + 17), 10);
      if (data.length >= end) {
        this.#pending = undefined;
        return this.#onResponse(Number.parseInt(head.slice(9, 12), 10), data, headEnd + 4, end);
      }
    }
    this.#pending = data;
  }
}

function percentiles(histogram: Histogram): Percentiles {
  const at = (percentile: number) => histogram.getValueAtPercentile(percentile) / 1_000;
  return { p50: at(50), p90: at(90), p99: at(99), p999: at(99.9), max: histogram.maxValue / 1_000 };
}
