import type { Clock } from '../../platform/clock.ts';
import { LogUnavailable } from '../../events/event-log.ts';
import type { Logger } from '../../platform/logger.ts';
import { beginRun, endRun } from './runs.ts';
import type { Run } from './runs.ts';

/** How often a node that could not begin its run, since the log took nothing, tries again. */
export const runRetryMs = 1_000;

type Ports = Parameters<typeof beginRun>[0] & { readonly clock: Clock; readonly logger: Logger };

/**
 * Joins a run for as long as the node lives. While the log takes nothing (a full disk), the run begins later: what is there can be read, and no command
 * can be carried out. Events of the moments in between count for the run before.
 */
export async function joinRun(ports: Ports): Promise<{ stop(): Promise<void> }> {
  const { clock, logger } = ports;
  const stopping = new AbortController();
  let run = await tryToBegin(ports);

  async function beginLater(): Promise<void> {
    while (run === undefined) {
      await clock.sleep(runRetryMs, stopping.signal);
      if (stopping.signal.aborted) return;
      run = await tryToBegin(ports);
    }
  }

  const beginning = beginLater().catch((error: unknown) =>
    logger.error({ err: error }, 'the run could not be begun: events count for the one before'),
  );
  return {
    async stop() {
      stopping.abort();
      await beginning;
      if (run) await endRun({ ...ports, run: run.id });
    },
  };
}

/** Undefined while the log takes nothing. */
async function tryToBegin(ports: Ports): Promise<Run | undefined> {
  try {
    return await beginRun(ports);
  } catch (error) {
    if (!(error instanceof LogUnavailable)) throw error;
    ports.logger.warn({ err: error }, 'the log takes nothing: the run begins when it does');
    return undefined;
  }
}
