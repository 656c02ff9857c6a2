import { CachedValue } from '../../platform/cached-value.ts';
import { settlesWithin, type Clock } from '../../platform/clock.ts';
import type { Finding } from '../../platform/findings.ts';
import type { Metrics } from '../../platform/metrics.ts';

/** Dashboards and scrapes that come this close together share one inspection. */
const lifetime = { ttlMs: 1_000, staleMsMax: 1_000 };
/** The metrics are needed most while a dependency hangs. The next scrape then has the result. */
const scrapeTimeoutMs = 500;

/** Publishes the findings as a metric, and returns a function that reads them. It inspects the site only when somebody asks. */
export function watchFindings(
  inspect: () => Promise<readonly Finding[]>,
  { metrics, clock }: { readonly metrics: Metrics; readonly clock: Clock },
): () => Promise<readonly Finding[]> {
  const findings = new CachedValue(inspect, clock, () => lifetime);
  async function sample(): Promise<void> {
    const found = await findings.get();
    metrics.findings.reset();
    for (const { level, topic } of found) metrics.findings.inc({ level: level.toLowerCase(), topic });
  }
  metrics.beforeScrape(async () => void (await settlesWithin(scrapeTimeoutMs, sample(), clock)));
  return () => findings.get();
}
