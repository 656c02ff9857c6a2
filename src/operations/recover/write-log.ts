import { limits } from '../../config/limits.ts';
import type { EventLog, NonEmpty } from '../../events/event-log.ts';
import type { DomainEvent } from '../../events/event-types.ts';
import { newLogId, rewindsStream, type StreamName } from '../../events/ids.ts';
import { openLmdbImport, openLmdbLog } from '../../events/lmdb/log.ts';
import { eventTypes } from '../../network/events.ts';
import { outboundStream } from '../../network/instance/outbound/events.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { readCommits } from '../log-copy/read-commits.ts';
import { reserveHandle } from './lost-accounts.ts';
import type { RecoveryContext } from './context.ts';
import type { RecoverySource } from './source.ts';
import { createRedactionDigest, type Survey } from './survey.ts';

type Context = Pick<RecoveryContext, 'ports' | 'operation'>;

/**
 * Writes the kept commits under a new log id, followed by the rewind, the outbound block, what is carried over and the repairs. Returns the new log, which is still open.
 * @throws {OperationFailed} if an erasure has changed the commits since the survey began.
 */
export async function writeLog(
  source: Pick<RecoverySource, 'log' | 'logId' | 'original'>,
  survey: Survey,
  directory: string,
  context: Context,
): Promise<EventLog> {
  const original = source.original && { ...source.original, logId: source.logId, lastCommit: survey.lastRead };
  await copyKeptCommits(source.log, survey, directory, context);
  const log = await openLmdbLog({ eventTypes, directory, ...context.ports });

  /** Empties `events`. */
  async function append(stream: StreamName, events: DomainEvent[], perCommit: number = limits.eventsPerCommitMax): Promise<void> {
    while (events.length > 0) {
      context.operation.signal.throwIfAborted();
      const next = events.splice(0, perCommit) as unknown as NonEmpty<DomainEvent>;
      await log.append(stream, await log.head(stream), { time: context.ports.clock.now(), events: next });
    }
  }

  try {
    await append(rewindsStream, [{ type: 'SiteRewound', cause: 'recovery' }]);
    await append(outboundStream, [{ type: 'OutboundBlocked', ...(original && { original }) }]);
    for (const account of survey.reserved) for (const events of reserveHandle(account)) await append(account.stream, events);
    const pending: DomainEvent[] = [];
    for (const [index, { stream, events, rule, commit }] of survey.carriedOver.entries()) {
      for (const event of events) pending.push(event);
      // The effects of a moderator's decision, for example, must stay in its commit.
      if (commit !== undefined && commit === survey.carriedOver[index + 1]?.commit) continue;
      await append(stream, pending, 'carryOver' in rule ? rule.eventsPerCommit : undefined);
    }
    for (const [stream, repairs] of survey.repairs) {
      const name = survey.accounts.get(stream) ?? '';
      const events = repairs.filter((repair) => repair !== 'password');
      await append(
        stream,
        events.map((event) => (event.type === 'ProfileChanged' && event.name === '' ? { ...event, name } : event)),
      );
    }
    for (const { stream, event } of survey.settledHandles.events) await append(stream, [event]);
    return log;
  } catch (error) {
    await log.close();
    throw error;
  }
}

async function copyKeptCommits(
  log: EventLog,
  { lastKept, redactionDigest }: Survey,
  directory: string,
  { ports, operation }: Context,
): Promise<void> {
  // Commit numbers are preserved, so that posts keep their URLs.
  const source = { id: newLogId(ports.random), namespace: log.namespace, dense: true };
  const copy = await openLmdbImport({ eventTypes, directory, source, ...ports });
  try {
    const digest = createRedactionDigest();
    for await (const batch of readCommits(log, 'start', lastKept.commit, operation.signal)) {
      for (const commit of batch) digest.add(commit);
      await copy.append(batch);
      operation.report({ phase: 'copy', done: copy.count(), total: lastKept.commit, unit: 'commits' });
    }
    if (digest.result() !== redactionDigest)
      throw new OperationFailed('COPY_OUTDATED', 'an erasure changed the source while it was being read: run the command again');
    await copy.finish();
  } finally {
    await copy.close();
  }
}
