import { settlesWithin } from '../../../platform/clock.ts';
import type { GatewayServices } from '../../../gateway/context.ts';
import { createLogLimiter } from '../../../platform/log-limiter.ts';
import { printableReason } from './describe.ts';
import { dependencies, readDependencyFailures, saveObservation, type Dependency, type Observation, type Severity } from './table.ts';

/** Records the result of each use of a dependency. Both methods return at once and never throw. */
export interface HealthReporter {
  /** `reason` is shown to operators, so it must not contain secrets or personal data. The default severity is `problem`. */
  failed(reason: string, severity?: Severity): void;
  succeeded(): void;
}

/** Makes failures of external systems visible to `starling status` and the metrics of every process, by way of PostgreSQL. */
export interface DependencyHealth {
  /** Parts fail and recover independently: a successful download says nothing about uploads. */
  of(dependency: Dependency, part?: string): HealthReporter;
  close(): Promise<void>;
}

/** Only the latest result in this interval is written, so reporting is cheap enough for every request. */
const writeIntervalMs = 1_000;
/** The metrics are needed most while PostgreSQL hangs. */
const lookupTimeoutMs = 500;

export function startDependencyHealth(ports: Pick<GatewayServices, 'database' | 'clock' | 'logger' | 'metrics'>): DependencyHealth {
  const { database, clock, logger, metrics } = ports;
  const pending = new Map<string, Observation & { readonly atMs: number }>();
  const closing = new AbortController();
  const logRateLimited = createLogLimiter(clock);
  let writing: Promise<void> | undefined;

  function observe(observation: Observation): void {
    pending.set(`${observation.dependency} ${observation.part}`, { ...observation, atMs: clock.monotonicMs() });
    writing ??= writePending();
  }

  async function writePending(): Promise<void> {
    while (pending.size > 0) {
      const batch = [...pending.values()];
      pending.clear();
      try {
        for (const observation of batch) await saveObservation(database, observation, clock.monotonicMs() - observation.atMs);
      } catch (error) {
        logRateLimited(() => logger.warn({ error: String(error) }, 'could not record the health of a dependency'));
      }
      await clock.sleep(writeIntervalMs, closing.signal);
    }
    writing = undefined;
  }

  async function updateGauge(): Promise<void> {
    const problems = (await readDependencyFailures(database)).filter(({ severity }) => severity === 'problem');
    for (const dependency of dependencies)
      metrics.dependencyFailing.set({ dependency }, problems.some((problem) => problem.dependency === dependency) ? 1 : 0);
  }

  for (const dependency of dependencies) metrics.dependencyFailures.inc({ dependency }, 0);
  const stopMeasuring = metrics.beforeScrape(async () => void (await settlesWithin(lookupTimeoutMs, updateGauge(), clock)));

  return {
    of: (dependency, part = '') => ({
      failed(reason, severity = 'problem') {
        metrics.dependencyFailures.inc({ dependency });
        observe({ dependency, part, failure: { reason: printableReason(reason), severity } });
      },
      succeeded: () => observe({ dependency, part }),
    }),
    async close() {
      stopMeasuring();
      closing.abort();
      await writing;
    },
  };
}
