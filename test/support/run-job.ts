import type { PeriodicJob } from '../../src/network/model/jobs/job.ts';
import type { Clock } from '../../src/platform/clock.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { repeat } from '../../src/platform/repeat.ts';

/** Repeats a job on the schedule of `clock`, and returns a function that stops it. */
export const startJob = (job: PeriodicJob, clock: Clock): (() => Promise<void>) => repeat({ clock, logger: silentLogger }, job, job.run);

export const runOnce = (job: PeriodicJob): Promise<unknown> => job.run(new AbortController().signal);
