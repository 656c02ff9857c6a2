import type { Clock } from '../../platform/clock.ts';
import { controlSocketOf } from '../../platform/disk/data-directory.ts';
import { NotRunning, requestOperation } from '../control/client.ts';
import type { ControlRequest } from '../control/protocol.ts';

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

/** Runs an operation on a gateway that has just become ready. It opens its control socket a moment after its port. */
export async function requestFromGateway(directory: string, request: ControlRequest, clock: Clock, signal: AbortSignal): Promise<unknown> {
  const socket = await controlSocketOf(directory);
  for (;;) {
    try {
      return await requestOperation(socket, request, { signal, report: () => undefined });
    } catch (error) {
      if (!(error instanceof NotRunning) || signal.aborted) throw error;
      await clock.sleep(100, signal);
    }
  }
}
