import { controlSocketOf } from '../platform/disk/data-directory.ts';
import { DirectoryInUse } from '../platform/disk/directory-lock.ts';
import { createLogger } from '../platform/logger.ts';
import type { CommandContext, OperationTarget } from './command.ts';
import { NotRunning, requestOperation } from '../operations/control/client.ts';
import type { ControlRequest } from '../operations/control/protocol.ts';
import { OperationFailed } from '../operations/runtime/operation-failed.ts';
import { createProgressDisplay } from './terminal/progress.ts';
import { operationDirectoryOf } from '../operations/cluster/local-cluster.ts';

/** Sends an operation to the node that is running on the data directory. If there is none, starts a temporary node for the operation. */
export async function runOperation(
  request: ControlRequest,
  { config, roles = [], beforeTemporaryNode }: OperationTarget,
  { terminal, clock, interrupts }: CommandContext,
): Promise<unknown> {
  const display = createProgressDisplay(terminal, clock);
  const options = { signal: interrupts.signal, report: display.show };
  const socket = await controlSocketOf(await operationDirectoryOf(config.dataDirectory));
  try {
    return await requestOperation(socket, request, options);
  } catch (error) {
    if (!(error instanceof NotRunning)) throw error;
  } finally {
    display.finish();
  }
  await beforeTemporaryNode?.(config);
  const { runNode } = await import('../operations/run-node.ts');
  // In a cluster, the temporary node takes no roles and only sends requests to the other nodes.
  const temporary = await runNode(config, config.logEngine === 'lmdb' ? roles : [], createLogger(config.logLevel), request.job).catch(
    (error: unknown) => {
      if (error instanceof DirectoryInUse && error.pid !== undefined)
        throw new OperationFailed(
          'STARTING',
          `Starling (pid ${error.pid}) is starting or stopping on ${config.dataDirectory}: try again in a moment`,
        );
      throw error;
    },
  );
  try {
    return await temporary.runOperation(request, options);
  } finally {
    // An operation that failed may have written something too.
    const warning = await temporary
      .catchUpBackup(options)
      .catch(
        (error: Error) =>
          `Warning: if the site has a continuous backup, it may lack the latest changes (${error.message}). Start Starling, and check "starling status".`,
      );
    display.finish();
    if (warning) terminal.notice(warning);
    await temporary.stop();
  }
}
