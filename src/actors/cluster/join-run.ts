import type { Clock } from '../../platform/clock.ts';
import { LogUnavailable } from '../../events/event-log.ts';
import type { Logger } from '../../platform/logger.ts';
import { beginRun, endRun, type Run } from './runs.ts';

/** The interval between attempts to start a run while the log rejects appends. */
export const runRetryMs = 1_000;

type Ports = Parameters<typeof beginRun>[0] & { readonly clock: Clock; readonly logger: Logger };

/**
 * Joins a run for the lifetime of this node. If the log rejects appends (on a full disk, for example), the node starts anyway so that it
 * can serve reads, and retries in the background. Any events written before the retry succeeds count toward the previous run.
 */
export async function joinRun(ports: Ports): Promise<{ stop(): Promise<void> }> {
  const { clock, logger } = ports;
  const stopping = new AbortController();
  let run = await tryToBegin(ports);

  async function retryBegin(): Promise<void> {
    while (run === undefined) {
      await clock.sleep(runRetryMs, stopping.signal);
      if (stopping.signal.aborted) return;
      run = await tryToBegin(ports);
    }
  }

  const beginning = retryBegin().catch((error: unknown) =>
    logger.error({ err: error }, 'cannot start a run; events will count toward the previous run'),
  );
  return {
    async stop() {
      stopping.abort();
      await beginning;
      if (run) await endRun({ ...ports, run: run.id });
    },
  };
}

/** Returns undefined if the log is unavailable. */
async function tryToBegin(ports: Ports): Promise<Run | undefined> {
  try {
    return await beginRun(ports);
  } catch (error) {
    if (!(error instanceof LogUnavailable)) throw error;
    ports.logger.warn({ err: error }, 'the event log is not writable; the run will start when it recovers');
    return undefined;
  }
}
