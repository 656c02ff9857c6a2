import { confirmedEnd } from '../../events/confirmed-end.ts';
import type { EventLog } from '../../events/event-log.ts';
import type { EventType } from '../../events/event-types.ts';
import { streamOwner, type StreamName } from '../../events/ids.ts';
import { undoRuleOf } from '../../network/events.ts';
import type { Original } from '../../network/instance/outbound/original.ts';
import { createShutdownStack } from '../../node/shutdown-stack.ts';
import { openLogToRead } from '../log-copy/log-address.ts';
import { readCommits } from '../log-copy/read-commits.ts';
import { findRunning } from '../log-copy/running-nodes.ts';
import { parseSystemAddress } from '../log-copy/system-location.ts';
import { readRecord } from '../remembered-settings/read-record.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import type { RecoveryContext } from './context.ts';
import { locateSystem } from './locate-system.ts';

// The original can keep running while its copy is inspected. What people take back there meanwhile would return with the copy.

type Context = Omit<RecoveryContext, 'stack'>;

export type FoundOriginal = Pick<Original, 'location' | 'wasRunning'>;

const isCluster = (location: string): boolean => location.startsWith('jetstream:');

/** Finds the system that a backup was made of, from the remembered settings. Returns undefined if its directory is gone. */
export async function findOriginalOfBackup(backup: EventLog, logId: string, context: Context): Promise<FoundOriginal | undefined> {
  const settings = [...((await readRecord(backup))?.values() ?? [])];
  for (const location of new Set(settings.filter((setting) => setting.logId === logId).map((setting) => setting.location))) {
    const wasRunning = await inspect({ location, logId }, context, async (_, isRunning) => isRunning);
    // A cluster that is out of reach may just have other NATS servers than the operator's shell.
    if (wasRunning !== undefined || isCluster(location)) return { location, wasRunning: wasRunning ?? true };
  }
  return undefined;
}

/** @throws {OperationFailed} if the copy could revive something by replacing its original. */
export async function requireNothingMissed(original: Original, context: Context): Promise<void> {
  const problem = await findProblem(original, context);
  if (problem) throw new OperationFailed('COPY_OUTDATED', `${problem}. To use this copy as it is, add --force`);
}

async function findProblem(original: Original, context: Context): Promise<string | undefined> {
  const { location, lastCommit, wasRunning } = original;
  const found = await inspect(original, context, async (log, isRunning) => ({
    isRunning,
    missed: await readMissed(log, lastCommit, context),
  }));
  if (found === undefined) {
    if (!wasRunning) return undefined;
    const remedy = isCluster(location) ? 'set its NATS_URL' : 'move it back or repair it';
    return `the original may have kept running after the recovery, but cannot be read at ${location}, so this copy may lack its later deletions and restrictions. If it still exists, ${remedy}, and run this command again`;
  }
  const { isRunning, missed } = found;
  if (missed.size > 0)
    return `this copy lacks later deletions, edits or restrictions of the original at ${location} (${[...missed].join(', ')}). To keep them, ${isRunning ? 'stop the original, ' : ''}delete this copy, and run "starling recover" again on the original`;
  return isRunning ? `the original is still running at ${location}: stop it, and run this command again` : undefined;
}

/** A later erasure counts too, because the copy would bring the erased content back into the backup. */
async function readMissed(log: EventLog, lastCommit: number, { operation }: Context): Promise<Set<EventType>> {
  const missed = new Set<EventType>();
  const end = (await confirmedEnd(log))?.position.commit ?? 0;
  // The copy has nothing of these accounts, so it can revive nothing either.
  const laterAccounts = new Set<StreamName>();
  for await (const batch of readCommits(log, { logId: log.id, commit: lastCommit, index: 0 }, end, operation.signal))
    for (const { stream, firstVersion, events } of batch) {
      if (firstVersion === 0 && streamOwner(stream) !== undefined) laterAccounts.add(stream);
      if (laterAccounts.has(stream)) continue;
      for (const event of events) if (undoRuleOf(event, stream) !== 'harmless' || event.type === 'ErasureCompleted') missed.add(event.type);
    }
  return missed;
}

/** Returns undefined if the system is gone, damaged or out of reach, or if another one has taken its place. */
async function inspect<Result>(
  { location, logId }: Pick<Original, 'location' | 'logId'>,
  context: Context,
  read: (log: EventLog, isRunning: boolean) => Promise<Result>,
): Promise<Result | undefined> {
  const { config, ports, operation } = context;
  const stack = createShutdownStack(ports.logger);
  try {
    const address = await parseSystemAddress(location, config);
    const isRunning = (await findRunning(address, context)).length > 0;
    const { log } = await openLogToRead((await locateSystem(address, { ...context, stack })).log, ports);
    stack.push('log of the original', () => log.close());
    return log.id === logId ? await read(log, isRunning) : undefined;
  } catch (error) {
    operation.signal.throwIfAborted();
    ports.logger.info({ location, error: String(error) }, 'could not read the original');
    return undefined;
  } finally {
    await stack.stop();
  }
}
