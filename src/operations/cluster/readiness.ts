import type { Clock } from '../../platform/clock.ts';

/** Pause between two questions whether a gateway is ready. */
const readyPollMs = 100;

/** Waits until every gateway is ready. False when the signal aborted before. */
export async function waitUntilReady(ports: readonly number[], clock: Clock, signal: AbortSignal): Promise<boolean> {
  for (const port of ports) {
    while (!(await isReady(port, signal))) {
      if (signal.aborted) return false;
      await clock.sleep(readyPollMs, signal);
    }
  }
  return !signal.aborted;
}

async function isReady(port: number, signal: AbortSignal): Promise<boolean> {
  try {
    // The signal also ends the wait for a gateway that accepts the connection and never answers.
    return (await fetch(`http://127.0.0.1:${port}/readyz`, { signal })).ok;
  } catch {
    return false;
  }
}
