/** How far a job is. `total`: 0 while it is not known. */
export interface Progress {
  /** What is being done, in a few words. A new phase gets a new progress bar. */
  readonly phase: string;
  readonly done: number;
  readonly total: number;
  /** What is counted, in the plural. */
  readonly unit: string;
}

export interface JobContext {
  /** Aborts when the command that asked has gone, or the node stops. */
  readonly signal: AbortSignal;
  report(progress: Progress): void;
}
