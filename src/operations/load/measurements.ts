import { Distribution } from './distribution.ts';
import type { Latency } from './distribution.ts';

/** Of one second, or of the whole run. */
export interface Figures {
  readonly operations: Readonly<Record<string, Latency>>;
  /** From the creation of a post until a subscriber had it, by the clocks of both machines. */
  readonly pushes: Latency;
  /** What the servers refused or did not answer, by code. */
  readonly errors: Readonly<Record<string, number>>;
  /** What the rules of the network did not allow, by code. */
  readonly refusals: Readonly<Record<string, number>>;
}

/** Counts what comes of a run, for each second and as a whole. */
export class Measurements {
  /** Names of the operations that write. */
  readonly writing = new Set<string>();
  private total = new Window();
  private current = new Window();

  /** `latencyMs`: from when the operation was due. */
  answered(operation: string, latencyMs: number): void {
    for (const window of [this.total, this.current]) window.answered(operation, latencyMs);
  }

  failed(code: string): void {
    for (const window of [this.total, this.current]) window.failed(code);
  }

  refused(code: string): void {
    for (const window of [this.total, this.current]) window.refused(code);
  }

  pushed(delayMs: number): void {
    for (const window of [this.total, this.current]) window.pushed(delayMs);
  }

  /** What came since the last call. */
  takeWindow(): Figures {
    const figures = this.current.figures();
    this.current = new Window();
    return figures;
  }

  whole(): Figures {
    return this.total.figures();
  }

  /** What came until now, and begins again from nothing. */
  takeWhole(): Figures {
    const figures = this.whole();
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

  answered(operation: string, latencyMs: number): void {
    let latencies = this.operations.get(operation);
    if (latencies === undefined) this.operations.set(operation, (latencies = new Distribution()));
    latencies.record(latencyMs);
  }

  failed(code: string): void {
    this.errors.set(code, (this.errors.get(code) ?? 0) + 1);
  }

  refused(code: string): void {
    this.refusals.set(code, (this.refusals.get(code) ?? 0) + 1);
  }

  pushed(delayMs: number): void {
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
