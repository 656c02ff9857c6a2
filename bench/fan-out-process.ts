import { serveCalls, reportProgress } from './calls.ts';
import { measureFanOut, type FanOutOptions } from './fan-out.ts';

// Runs the gateway in its own process, separate from its clients.
const handlers = {
  measure: (options: Omit<FanOutOptions, 'progress'>) =>
    measureFanOut({ ...options, progress: (text) => reportProgress(`fan-out: ${text}`) }),
};
export type FanOutCalls = typeof handlers;

serveCalls(handlers);
