import type { PauseIfDue } from '../../platform/throttle.ts';

/** The progress of an operation. `total` is 0 while it is unknown. */
export interface Progress {
  /** A short description of the current work. Each phase gets its own progress bar. */
  readonly phase: string;
  readonly done: number;
  readonly total: number;
  /** A plural noun, such as "rows". */
  readonly unit: string;
}

export interface OperationContext {
  /** Aborts when the requesting command disconnects or the node stops. */
  readonly signal: AbortSignal;
  report(progress: Progress): void;
}

export interface ThrottledOperation extends OperationContext {
  readonly pauseIfDue?: PauseIfDue | undefined;
}
