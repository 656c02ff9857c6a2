import type { Config } from '../../../config/config.ts';
import type { EventLog } from '../../../events/event-log.ts';
import type { GatewayServices } from '../../../gateway/context.ts';
import type { MaybePromise } from '../../../platform/maybe-promise.ts';
import type { Schedule } from '../../../platform/repeat.ts';
import type { NetworkServices } from '../context.ts';

/** Background work. Each node that runs a job runs it in one process, so it must be safe on several nodes at once, and after a crash. */
export type Job = PeriodicJob | WorkerJob;

interface AnyJob {
  /** Logged as `part` when the job stops. */
  readonly name: string;
  /** Whether it contacts people or other systems, or publishes anything. On a second copy of a site, it then waits for `starling outbound allow`. */
  readonly sends: boolean;
  /** Runs in every process before it accepts requests. After a failure the process starts anyway, and the job waits until a retry succeeds. */
  prepare?(): Promise<unknown>;
}

export interface PeriodicJob extends AnyJob, Schedule {
  /** One round. It can return a delay in milliseconds to run the next one sooner. `signal` aborts when the node stops. */
  run(this: void, signal: AbortSignal): Promise<unknown>;
}

export interface WorkerJob extends AnyJob {
  /** Starts a loop of its own, and returns a function that stops it. */
  start?(): () => MaybePromise<unknown>;
}

/** What jobs may use in addition to the services of use cases. Features add their own with `declare module`. */
export interface JobServices extends NetworkServices {
  readonly nodeId: string;
  readonly log: EventLog;
}

/** The services of a node that has the `projections` role, and perhaps no gateway. */
export interface ProjectionNodeServices extends Pick<GatewayServices, 'database' | 'caughtUp' | 'clock' | 'random' | 'logger' | 'metrics'> {
  readonly nodeId: string;
  readonly log: EventLog;
}

/** Creates a feature's jobs, in the order in which they start. If it throws, the node does not start. */
export type Jobs<Services = JobServices> = (services: Services, config: Config) => MaybePromise<readonly Job[]>;
