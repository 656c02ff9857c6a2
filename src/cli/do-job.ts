import { controlSocketOf } from '../platform/disk/data-directory.ts';
import { DirectoryInUse } from '../platform/disk/directory-lock.ts';
import { createLogger } from '../platform/logger.ts';
import type { CommandContext, JobPlace } from './command.ts';
import { NotRunning, requestJob } from '../operations/control/client.ts';
import type { ControlRequest } from '../operations/control/protocol.ts';
import { JobFailed } from '../operations/jobs/job-failed.ts';
import { createProgressDisplay } from './terminal/progress.ts';

/** Asks the node that runs on the data directory. Where none runs, it starts one for the time of the job. */
export async function doJob(
  request: ControlRequest,
  { config, roles = [], beforeOwnNode }: JobPlace,
  { terminal, clock, interrupts }: CommandContext,
): Promise<unknown> {
  const display = createProgressDisplay(terminal, clock);
  const options = { signal: interrupts.signal, report: display.show };
  const socket = await controlSocketOf(config.dataDirectory);
  try {
    return await requestJob(socket, request, options);
  } catch (error) {
    if (!(error instanceof NotRunning)) throw error;
  } finally {
    display.finish();
  }
  await beforeOwnNode?.(config);
  const { runNode } = await import('../operations/run-node.ts');
  // In a cluster other nodes have the roles, and ours only talks to them.
  const own = await runNode(config, config.logEngine === 'lmdb' ? roles : [], createLogger(config.logLevel)).catch((error: unknown) => {
    if (error instanceof DirectoryInUse)
      throw new JobFailed(
        'STARTING',
        `the Starling with pid ${error.pid} is starting or stopping on ${config.dataDirectory}: try again in a moment`,
      );
    throw error;
  });
  try {
    return await own.runJob(request, options);
  } finally {
    display.finish();
    await own.stop();
  }
}
