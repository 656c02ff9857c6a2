import { Distribution, type Latency } from './distribution.ts';

/** The measurements of one second or of the whole run. */
export interface Figures {
  readonly operations: Readonly<Record<string, Latency>>;
  /** Latency from the creation of a post to its delivery to a subscriber. Includes any clock skew between the machines. */
  readonly pushes: Latency;
  /** Server and connection errors, by code. */
  readonly errors: Readonly<Record<string, number>>;
  /** Rejected mutations (`userErrors`), by code. */
  readonly refusals: Readonly<Record<string, number>>;
}

/** Collects measurements per second and in total. */
export class Measurements {
  /** The names of the write operations. */
  readonly writing = new Set<string>();
  private total = new Window();
  private current = new Window();

  /** `latencyMs` is measured from the operation's scheduled time. */
  recordLatency(operation: string, latencyMs: number): void {
    for (const window of [this.total, this.current]) window.recordLatency(operation, latencyMs);
  }

  recordError(code: string): void {
    for (const window of [this.total, this.current]) window.recordError(code);
  }

  recordRejection(code: string): void {
    for (const window of [this.total, this.current]) window.recordRejection(code);
  }

  recordDelivery(delayMs: number): void {
    for (const window of [this.total, this.current]) window.recordDelivery(delayMs);
  }

  /** Returns the measurements since the previous call. */
  takeWindow(): Figures {
    const figures = this.current.figures();
    this.current = new Window();
    return figures;
  }

  totals(): Figures {
    return this.total.figures();
  }

  /** Returns the totals and resets everything. */
  takeTotals(): Figures {
    const figures = this.totals();
    this.total = new Window();
    this.current = new Window();
    return figures;
  }
}

class Window {
  private readonly operations = new Map<string, Distribution>();
  private readonly pushes = new Distribution();
  private readonly errors = new Map<string, number>();
  private readonly refusals = new Map<string, number>();

  recordLatency(operation: string, latencyMs: number): void {
    let latencies = this.operations.get(operation);
    if (latencies === undefined) this.operations.set(operation, (latencies = new Distribution()));
    latencies.record(latencyMs);
  }

  recordError(code: string): void {
    this.errors.set(code, (this.errors.get(code) ?? 0) + 1);
  }

  recordRejection(code: string): void {
    this.refusals.set(code, (this.refusals.get(code) ?? 0) + 1);
  }

  recordDelivery(delayMs: number): void {
    this.pushes.record(delayMs);
  }

  figures(): Figures {
    return {
      operations: Object.fromEntries([...this.operations].map(([name, latencies]) => [name, latencies.toJSON()])),
      pushes: this.pushes.toJSON(),
      errors: Object.fromEntries(this.errors),
      refusals: Object.fromEntries(this.refusals),
    };
  }
}
