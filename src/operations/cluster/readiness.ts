import type { Clock } from '../../platform/clock.ts';

const readyPollMs = 100;

/** Waits until every gateway is ready. Returns false if the signal aborts first. */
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
    // The signal also cancels the request if a gateway accepts the connection but never responds.
    return (await fetch(`http://127.0.0.1:${port}/readyz`, { signal })).ok;
  } catch {
    return false;
  }
}
