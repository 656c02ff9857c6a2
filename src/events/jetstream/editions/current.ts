import { settlesWithin } from '../../../platform/clock.ts';
import { NatsRequestFailed } from '../../../platform/nats/pending-requests.ts';
import { AppendOutcomeUnknown, LogCorrupt, LogUnavailable } from '../../event-log.ts';
import type { ConsumerReport } from '../delivery/consumer-report.ts';
import { createEditionLog, type EditionLog, type LogPorts } from '../edition-log.ts';
import { EditionEnded, natsStreamOf } from '../message.ts';
import { watchElections } from '../servers.ts';
import { isFenceError } from './fence-edition.ts';
import { readStateFromReplica } from './state.ts';
import { settleState } from './switch.ts';

/** How long the process that began a switch has to complete it, before the others join in. */
const patienceMs = 600;

/** How long an operation waits for a switch. A switch takes this long only if a NATS server fails during it. */
const switchTimeoutMs = 5_000;

export interface CurrentEdition {
  readonly log: EditionLog;
  readonly replicas: number;
  /** Runs an operation, and repeats it on the next edition if it has failed without any effect because of a switch. */
  run<T>(operation: (log: EditionLog) => Promise<T>): Promise<T>;
  /** Resolves if the edition on which an operation has failed has been replaced, and throws otherwise. */
  recover(failed: EditionLog, error: unknown): Promise<void>;
  /** Continues on this edition, unless a later one is already in use. */
  adopt(edition: number): void;
}

/** Tracks which edition is the log. It looks that up only after an operation has failed, so it normally sends no requests. */
export function trackCurrentEdition(ports: LogPorts, initial: number): CurrentEdition {
  const { connection, requests, space, clock, logger, closing } = ports;
  // A subscription retries forever instead of failing, so this is its only sign that its edition was deleted.
  const report: ConsumerReport = {
    ...ports.report,
    failed: (error) => void recover(log, new LogUnavailable('no consumer', { cause: error })).catch(() => ports.report.failed(error)),
  };
  const watch = (edition: number) => watchElections(connection, { stream: natsStreamOf(space, edition), requests, logger });
  let log = createEditionLog({ ...ports, report }, initial);
  let elections = watch(initial);
  let lookup: Promise<void> | undefined;

  function adopt(edition: number): void {
    if (edition <= log.edition || closing.aborted) return;
    void log.close();
    elections.unsubscribe();
    log = createEditionLog({ ...ports, report, replicas: log.leadership.replicas }, edition);
    elections = watch(edition);
    logger.info({ stream: natsStreamOf(space, edition) }, 'the event log has switched to a new NATS stream');
  }

  async function findSuccessor(failed: EditionLog, isFenced: boolean): Promise<void> {
    if (!isFenced) {
      // Most failures are outages, during which asking a leader would only delay the error.
      const { phase, current } = await readStateFromReplica(ports);
      if (phase === 'idle') return adopt(current);
    }
    // A lookup that is already running may have read the state before the switch began.
    await lookup;
    if (log !== failed) return;
    lookup ??= settleState(ports, patienceMs)
      .then(({ current }) => adopt(current))
      .finally(() => (lookup = undefined));
    await lookup;
  }

  async function recover(failed: EditionLog, error: unknown): Promise<void> {
    const isRepeatable = error instanceof LogUnavailable || error instanceof LogCorrupt;
    if (closing.aborted || !(isRepeatable || error instanceof AppendOutcomeUnknown)) throw error;
    const isFenced = error instanceof EditionEnded || isFenceError(error.cause);
    const hasTimedOut = error.cause instanceof NatsRequestFailed && error.cause.why === 'no-answer';
    let problem: string | undefined = 'check that all NATS servers are running';
    if (log === failed) {
      const search = findSuccessor(failed, isFenced).then(
        () => (problem = undefined),
        (cause: Error) => (problem = cause.message),
      );
      if (isRepeatable && !hasTimedOut) await settlesWithin(switchTimeoutMs, search, clock);
    }
    if (isRepeatable && log !== failed) return;
    if (!isFenced || problem === undefined) throw error;
    throw new LogUnavailable(`the event log has not completed its switch to a new NATS stream: ${problem}`, { cause: error });
  }

  function run<T>(operation: (log: EditionLog) => Promise<T>): Promise<T> {
    const used = log;
    return operation(used).catch(async (error: unknown) => {
      await recover(used, error);
      return run(operation);
    });
  }

  return {
    get log() {
      return log;
    },
    get replicas() {
      return log.leadership.replicas;
    },
    run,
    recover,
    adopt,
  };
}
