import type { EventLog } from '../../../../events/event-log.ts';
import { settlesWithin } from '../../../../platform/clock.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { counted } from '../../../../text/counted.ts';
import { membersOnlySetting } from '../../../instance/members-only/setting.ts';
import { isOutboundBlocked } from '../../../instance/outbound/gate.ts';
import type { NetworkServices } from '../../../model/context.ts';
import { isPeerFailing } from './queries.ts';

/** Some servers are always down. Fewer failures than this say nothing about this site. */
const failingMin = 3;
const overdueMinutes = 5;
/** A scrape must not hang along with PostgreSQL. */
const lookupTimeoutMs = 500;

/** For `starling status`. It works in any process, without the gateways' settings. */
export function federationWarnings(db: Queryable, log: EventLog): Promise<string[]> {
  // An unavailable database is reported separately, and that of an older release lacks the tables.
  return findWarnings(db, log).catch(() => []);
}

async function findWarnings(db: Queryable, log: EventLog): Promise<string[]> {
  const running = await db.query({
    text: 'select from starling.federation_checkpoints where log_id = $1 and not was_off',
    values: [log.id],
  });
  if (running.length === 0 || (await isOutboundBlocked(log))) return [];
  if ((await membersOnlySetting.read(log)).value)
    return ['federation is paused because the site is members-only: start without --federation, or run "starling members-only off"'];
  const [row] = await db.query<{ tried: number; failing: number; overdue: number; reason: string }>({
    text: `select count(*) filter (where is_recent)::int as tried, count(*) filter (where is_recent and failing)::int as failing,
        count(*) filter (where coalesce(leased_until, due_at) < now() - interval '${overdueMinutes} minutes')::int as overdue,
        mode() within group (order by last_error) filter (where is_recent and failing) as reason
      from starling.federation_peers,
        lateral (select ${isPeerFailing} as failing, greatest(last_error_at, delivered_at) > now() - interval '1 day' as is_recent) state`,
  });
  const { tried, failing, overdue, reason } = row!;
  const warnings: string[] = [];
  if (failing >= failingMin && failing > tried / 2)
    warnings.push(`deliveries to ${failing} of ${tried} servers are failing (${reason}): run "starling federation check"`);
  if (overdue > 0)
    warnings.push(
      `deliveries to ${counted(overdue, 'server')} are more than ${overdueMinutes} minutes overdue: check that a gateway is running, and read its log`,
    );
  return warnings;
}

/** Returns a function that stops measuring. */
export function measureBacklog({ database, metrics, clock }: NetworkServices): () => void {
  async function update(): Promise<void> {
    const [row] = await database.query<{ backlog: number; failing: number }>({
      text: `select (select count(*) from starling.federation_deliveries)::int as backlog,
        (select count(*) from starling.federation_peers where ${isPeerFailing})::int as failing`,
    });
    metrics.federationBacklog.set(row!.backlog);
    metrics.federationFailingPeers.set(row!.failing);
  }
  return metrics.beforeScrape(async () => void (await settlesWithin(lookupTimeoutMs, update(), clock)));
}
