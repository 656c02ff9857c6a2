import type { Readiness } from '../gateway/http/server.ts';
import type { Clock } from '../platform/clock.ts';
import type { EventLog } from '../events/event-log.ts';
import type { Logger } from '../platform/logger.ts';
import { findMissingPrivilege } from '../projections/owner.ts';
import type { Transport } from '../transport/transport.ts';
import type { LogEnd } from './log-end.ts';
import { ReadModelsReady } from './read-models-ready.ts';
import { readStatuses } from './read-side.ts';
import type { ReadSide } from './read-side.ts';

/** How long a look waits for read models that were never complete: after a start they mostly lack a moment. */
const completeMs = 500;

/** The parts that must work before a load balancer sends clients here. */
export interface ReadinessParts {
  readonly log: EventLog;
  readonly transport: Pick<Transport, 'connected'>;
  /** Undefined for a node without read models. */
  readonly readSide: ReadSide | undefined;
  readonly logEnd: Pick<LogEnd, 'look'> | undefined;
  readonly clock: Clock;
  readonly logger: Logger;
}

/**
 * A node is ready when all parts answer, its log takes commands, and the read models that it shows are up to date, whichever node fills them.
 * Everybody may read what comes: nothing personal, and no address.
 */
export function createReadiness({ log, transport, readSide, logEnd, clock, logger }: ReadinessParts): () => Promise<Readiness> {
  const readModels = new ReadModelsReady(clock);

  /** Undefined while it does not answer. A log that does not know what is on disk has stopped. It refuses everything until the process is started again. */
  async function lookAtLog() {
    try {
      const [tail, refusal] = await Promise.all([log.tail(), log.readOnlyReason?.()]);
      return { tail: tail?.position, refusal };
    } catch {
      return undefined;
    }
  }
  type LogSeen = Awaited<ReturnType<typeof lookAtLog>>;

  /** Undefined while it does not answer, or has no tables. */
  async function lookAtRights({ database, positions, projections }: ReadSide) {
    try {
      const [missing] = await Promise.all([findMissingPrivilege(database, projections), positions.position(projections[0]!.name)]);
      if (missing !== undefined)
        logger.error({ ...missing }, 'this role may not read a table: a replay by its owner or a superuser cures it');
      return { missing };
    } catch {
      return undefined;
    }
  }

  /** Nothing can be said while the log or the database is away. */
  async function lookAtReadModels(reading: ReadSide, seen: LogSeen) {
    if (seen === undefined) return [];
    if (!readModels.areComplete && seen.tail)
      await reading.caughtUp.waitFor(
        reading.projections.map(({ name }) => name),
        seen.tail,
        completeMs,
      );
    const statuses = await readStatuses(reading, log).catch(() => []);
    return statuses.map((status) => ({ status, problem: readModels.problemOf(status, seen.tail?.commit ?? 0) }));
  }

  return async () => {
    const seen = await lookAtLog();
    const [rights, shown, lostEnd] = await Promise.all([
      readSide && lookAtRights(readSide),
      readSide ? lookAtReadModels(readSide, seen) : [],
      logEnd?.look().catch(() => undefined),
    ]);
    const connected = transport.connected();
    const problems = [
      seen === undefined && 'the event log does not answer',
      seen?.refusal !== undefined && `the event log takes nothing: ${seen.refusal}`,
      lostEnd,
      readSide !== undefined && rights === undefined && 'the database does not answer',
      rights?.missing && `this node may not read ${rights.missing.table}`,
      !connected && 'this node is not connected to the others',
      ...shown.map(({ problem }) => problem),
    ].filter((problem) => typeof problem === 'string');
    return {
      ready: problems.length === 0,
      details: {
        ...(problems.length > 0 && { problems }),
        log: seen === undefined ? 'down' : 'up',
        database: readSide !== undefined && rights === undefined ? 'down' : 'up',
        ...(rights?.missing && { noRightToRead: rights.missing.table }),
        transport: connected ? 'up' : 'down',
        projections: Object.fromEntries(
          shown.map(({ status: { name, lagEvents, stoppedBy, rebuilding } }) => [
            name,
            { lagCommits: lagEvents, state: stoppedBy !== null ? 'stopped' : rebuilding ? 'rebuilding' : 'running' },
          ]),
        ),
      },
    };
  };
}
