import { limits } from '../../config/limits.ts';
import { LogUnavailable } from '../../events/event-log.ts';
import type { Logger } from '../../platform/logger.ts';
import { DatabaseUnavailable } from '../postgres/database.ts';
import { FenceLost, type Checkpoint } from '../runner/checkpoints.ts';
import { measureLag, type LoadProgress } from '../runner/statuses.ts';
import { listSnapshots, removeSnapshot } from '../snapshot/format.ts';
import type { LoadContext } from './build.ts';
import { loadFromLog } from './from-log.ts';
import { loadFromSnapshot } from './from-snapshot.ts';

// A read model is empty after a restore, after the database was lost, and after an upgrade that changes its version. Its runner then tries
// two shortcuts: the snapshot that a restore has left, and the bulk loader. If neither works, the runner applies the log in ordinary
// batches, which survive outages and identify an event that cannot be applied.

const progressLogIntervalMs = 5_000;

export interface InitialLoadPorts extends Pick<LoadContext, 'projection' | 'log' | 'database' | 'clock'> {
  readonly logger: Logger;
  readonly snapshotDirectory?: string | undefined;
}

type Source = 'snapshot' | 'log';

const failureMessages: Readonly<Record<Source, string>> = {
  snapshot: 'ignored the snapshot of the read model; rebuilding it from the event log',
  log: 'cannot use the bulk loader; building the read model in batches',
};

export class InitialLoad {
  /** Set while a load is running. */
  progress: LoadProgress | undefined;
  readonly #ports: InitialLoadPorts;
  #failures: Record<Source, number> = { snapshot: 0, log: 0 };

  constructor(ports: InitialLoadPorts) {
    this.#ports = ports;
  }

  /**
   * Returns true if the runner must read its checkpoint again, because the read model was loaded or `signal` aborted.
   * @throws {FenceLost}
   * @throws {DatabaseUnavailable}
   * @throws {LogUnavailable}
   */
  run(checkpoint: Checkpoint, signal: AbortSignal): Promise<boolean> {
    return this.#trySources(checkpoint, signal).finally(() => (this.progress = undefined));
  }

  async #trySources({ epoch, place }: Checkpoint, signal: AbortSignal): Promise<boolean> {
    const { projection, log, logger, snapshotDirectory: folder } = this.#ports;
    if (folder !== undefined && (await listSnapshots(folder)).includes(projection.name)) {
      if (place === null && (await this.#attempt('snapshot', epoch, signal, (context) => loadFromSnapshot(folder, context)))) return true;
      await removeSnapshot(folder, projection.name).catch((cause: unknown) =>
        logger.warn({ error: String(cause) }, 'cannot remove the snapshot'),
      );
    }
    if (place !== null || projection.startLoad === undefined) return false;
    const tail = (await log.tail())?.position;
    if (tail === undefined || (await measureLag(log, null, tail)) < limits.bulkLoadCommitsMin) return false;
    return this.#attempt('log', epoch, signal, (context) => loadFromLog(tail.commit, context));
  }

  async #attempt(source: Source, epoch: string, signal: AbortSignal, load: (context: LoadContext) => Promise<void>): Promise<boolean> {
    const { clock, logger } = this.#ports;
    const startedAt = clock.monotonicMs();
    const ended = new AbortController();
    const loading = AbortSignal.any([signal, ended.signal]);
    try {
      this.progress = { phase: 'creating tables', done: 0, total: 0, unit: 'tables' };
      await load({ ...this.#ports, epoch, signal: loading, report: this.#createReporter(loading) });
      logger.info({ source, elapsedMs: Math.round(clock.monotonicMs() - startedAt) }, 'read model loaded');
      this.#failures[source] = 0;
      return true;
    } catch (cause) {
      if (signal.aborted) return true;
      const isTransient = cause instanceof DatabaseUnavailable || cause instanceof LogUnavailable || cause instanceof FenceLost;
      if (isTransient && ++this.#failures[source] < limits.initialLoadAttemptsMax) throw cause;
      logger.warn({ reason: cause instanceof Error ? cause.message : String(cause) }, failureMessages[source]);
      return false;
    } finally {
      ended.abort();
    }
  }

  #createReporter(loading: AbortSignal): LoadContext['report'] {
    const { clock, logger } = this.#ports;
    let loggedAt = -Infinity;
    return (progress) => {
      if (loading.aborted) return;
      const isDue = progress.phase !== this.progress?.phase || clock.monotonicMs() - loggedAt >= progressLogIntervalMs;
      this.progress = progress;
      if (!isDue) return;
      loggedAt = clock.monotonicMs();
      logger.info(progress.total > 0 ? { ...progress } : { phase: progress.phase }, 'loading the read model');
    };
  }
}
