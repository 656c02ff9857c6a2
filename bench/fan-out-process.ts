import { serveCalls, reportProgress } from './calls.ts';
import { measureFanOut } from './fan-out.ts';
import type { FanOutOptions } from './fan-out.ts';

// Runs the gateway in its own process, separate from its clients.
const handlers = {
  measure: (options: Omit<FanOutOptions, 'progress'>) =>
    measureFanOut({ ...options, progress: (text) => reportProgress(`fan-out: ${text}`) }),
};
export type FanOutCalls = typeof handlers;

serveCalls(handlers);
