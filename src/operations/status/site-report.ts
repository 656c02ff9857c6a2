import type { EventLog } from '../../events/event-log.ts';
import { readExemptions, type Exemptions } from '../../network/instance/rate-limits/exemptions.ts';
import { readWebhookStatus, type WebhookStatus } from '../../network/integration/webhooks/status.ts';
import { countUploads, type MediaStatus } from '../../network/monitoring/dashboard/media-status.ts';
import type { Inspection } from '../../node/findings/inspect-site.ts';
import type { Clock } from '../../platform/clock.ts';
import type { FindingLevel } from '../../platform/findings.ts';
import type { Database } from '../../projections/postgres/database.ts';

/** What `starling status` reports, from a node or from outside a cluster. */
export interface SiteReport extends Omit<Inspection, 'mediaStore'> {
  /** True if `problems` is empty. */
  readonly healthy: boolean;
  /** True if there is no problem other than damage, which a restart would not repair. */
  readonly operational: boolean;
  readonly problems: readonly string[];
  /** Lost redundancy and failing external systems. A restart would fix neither. */
  readonly warnings: readonly string[];
  /** Null without a database. */
  readonly pictures: MediaStatus | null;
  /** Null without a database. */
  readonly rateLimitExemptions: Exemptions | null;
  /** Null without a database, or if a webhook has never been configured. */
  readonly webhook: WebhookStatus | null;
}

export async function toSiteReport(
  { mediaStore, ...inspection }: Inspection,
  { database, log, clock }: { readonly database: Database | undefined; readonly log: EventLog; readonly clock: Clock },
): Promise<SiteReport> {
  const { findings } = inspection;
  const textsOf = (...levels: FindingLevel[]) => findings.filter(({ level }) => levels.includes(level)).map(({ text }) => text);
  const problems = textsOf('PROBLEM');
  // An unavailable database has its own finding, and that of an older release lacks the tables.
  const [stored, rateLimitExemptions = null, webhook = null] = await Promise.all([
    database && countUploads(database),
    database && readExemptions(database).catch(() => null),
    database && readWebhookStatus({ database, log, clock }).catch(() => null),
  ]);
  return {
    healthy: problems.length === 0,
    operational: findings.every(({ level, topic }) => level !== 'PROBLEM' || topic === 'damage'),
    problems,
    warnings: textsOf('DEGRADED', 'WARNING'),
    ...inspection,
    pictures: stored === undefined ? null : { stored, ...mediaStore },
    rateLimitExemptions,
    webhook,
  };
}
