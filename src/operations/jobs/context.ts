import type { PauseIfDue } from '../../platform/throttle.ts';

/** The progress of a job. `total` is 0 while it is unknown. */
export interface Progress {
  /** A short description of the current work. Each phase gets its own progress bar. */
  readonly phase: string;
  readonly done: number;
  readonly total: number;
  /** A plural noun, such as "rows". */
  readonly unit: string;
}

export interface JobContext {
  /** Aborts when the requesting command disconnects or the node stops. */
  readonly signal: AbortSignal;
  report(progress: Progress): void;
}

export interface ThrottledJob extends JobContext {
  readonly pauseIfDue?: PauseIfDue | undefined;
}
