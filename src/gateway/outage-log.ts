import type { Clock } from '../platform/clock.ts';
import type { Logger } from '../platform/logger.ts';

/** The minimum interval between log lines about one outage. */
const logIntervalMs = 1_000;

export type Dependency = 'read models' | 'event log';

/**
 * Logs requests that failed because a dependency is unavailable: the first immediately, then a count once per second. A short outage would
 * otherwise produce thousands of lines.
 */
export function createOutageLog({ clock, logger }: { clock: Clock; logger: Logger }): (dependency: Dependency, error: Error) => void {
  const outages = new Map<Dependency, { requests: number; error: string }>();

  async function write(dependency: Dependency, outage: { requests: number; error: string }): Promise<void> {
    while (outage.requests > 0) {
      logger.warn({ ...outage }, `requests failed: ${dependency} unavailable`);
      outage.requests = 0;
      await clock.sleep(logIntervalMs);
    }
    outages.delete(dependency);
  }

  return (dependency, { message }) => {
    const existing = outages.get(dependency);
    const outage = existing ?? { requests: 0, error: message };
    outage.requests += 1;
    outage.error = message;
    if (existing !== undefined) return;
    outages.set(dependency, outage);
    void write(dependency, outage);
  };
}
