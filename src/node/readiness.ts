import type { Readiness } from '../gateway/http/server.ts';
import type { Clock } from '../platform/clock.ts';
import type { EventLog } from '../events/event-log.ts';
import type { Logger } from '../platform/logger.ts';
import { findMissingPrivilege } from '../projections/owner.ts';
import type { Transport } from '../transport/transport.ts';
import type { LogLossGuard } from './log-loss-guard.ts';
import { ReadModelsReady } from './read-models-ready.ts';
import { readStatuses, type ReadSide } from './read-side.ts';

/** How long a check waits for the initial catch-up. After a restart, the read models are usually only slightly behind. */
const catchUpWaitMs = 500;

/** The components that must be healthy before a load balancer routes clients to this node. */
export interface ReadinessParts {
  readonly log: EventLog;
  readonly transport: Pick<Transport, 'connected'>;
  /** Undefined for a node without read models. */
  readonly readSide: ReadSide | undefined;
  readonly lossGuard: Pick<LogLossGuard, 'check'> | undefined;
  readonly clock: Clock;
  readonly logger: Logger;
}

/**
 * A node is ready when its dependencies respond, the log is writable and the read models are up to date.
 * The result is public, so it must not contain personal data or server addresses.
 */
export function createReadiness({ log, transport, readSide, lossGuard, clock, logger }: ReadinessParts): () => Promise<Readiness> {
  const readModels = new ReadModelsReady(clock);

  /**
   * Returns undefined if the log is unavailable, which includes a log that has stopped permanently after a write with an unknown outcome.
   */
  async function checkLog() {
    try {
      const [tail, readOnlyReason] = await Promise.all([log.tail(), log.readOnlyReason?.()]);
      return { tail: tail?.position, readOnlyReason };
    } catch {
      return undefined;
    }
  }
  type LogStatus = Awaited<ReturnType<typeof checkLog>>;

  /** Returns undefined if the database is unavailable or has no tables. */
  async function checkPrivileges({ database, positions, projections }: ReadSide) {
    try {
      const [missing] = await Promise.all([findMissingPrivilege(database, projections), positions.position(projections[0]!.name)]);
      if (missing !== undefined)
        logger.error({ ...missing }, 'the database role cannot access a table; run a replay as its owner or as a superuser');
      return { missing };
    } catch {
      return undefined;
    }
  }

  /** Returns no results while the log or the database is unavailable. */
  async function checkReadModels(reading: ReadSide, logStatus: LogStatus) {
    if (logStatus === undefined) return [];
    const essential = reading.projections.filter(({ isAuxiliary }) => !isAuxiliary).map(({ name }) => name);
    if (!readModels.areComplete && logStatus.tail) await reading.caughtUp.waitFor(essential, logStatus.tail, catchUpWaitMs);
    const statuses = await readStatuses(reading, log).catch(() => []);
    return statuses.map((status) => ({
      status,
      problem: essential.includes(status.name) && readModels.findProblem(status, logStatus.tail?.commit ?? 0),
    }));
  }

  return async () => {
    const logStatus = await checkLog();
    const [privileges, readModelResults, lostCommitsProblem] = await Promise.all([
      readSide && checkPrivileges(readSide),
      readSide ? checkReadModels(readSide, logStatus) : [],
      lossGuard?.check().catch(() => undefined),
    ]);
    const connected = transport.connected();
    const problems = [
      logStatus === undefined && 'the event log is not responding',
      logStatus?.readOnlyReason !== undefined && `the event log is not writable: ${logStatus.readOnlyReason}`,
      lostCommitsProblem,
      readSide !== undefined && privileges === undefined && 'the database is not responding',
      privileges?.missing && `this node may not read ${privileges.missing.table}`,
      !connected && 'this node is not connected to the cluster',
      ...readModelResults.map(({ problem }) => problem),
    ].filter((problem) => typeof problem === 'string');
    return {
      ready: problems.length === 0,
      details: {
        ...(problems.length > 0 && { problems }),
        log: logStatus === undefined ? 'down' : 'up',
        database: readSide !== undefined && privileges === undefined ? 'down' : 'up',
        ...(privileges?.missing && { noRightToRead: privileges.missing.table }),
        transport: connected ? 'up' : 'down',
        projections: Object.fromEntries(
          readModelResults.map(({ status: { name, lagEvents, stoppedBy, rebuilding } }) => [
            name,
            { lagCommits: lagEvents, state: stoppedBy !== null ? 'stopped' : rebuilding ? 'rebuilding' : 'running' },
          ]),
        ),
      },
    };
  };
}
