import type { EventLog } from '../../../events/event-log.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { upgradeExemptionStream } from './events.ts';
import { SiteSetting } from '../../model/settings/site-setting.ts';

// On some sites, an earlier upgrade exempted the accounts that predate rate limits, until the operator sets --rates. Nothing grants this
// exemption any more. It ends before the node may append, so the end is a row first. `unrecorded-rows.ts` records it, and the row remains as a cache.

/** Undefined while nothing is recorded. */
export const recordedExemption = new SiteSetting({
  stream: upgradeExemptionStream,
  events: ['UpgradeExemptionSet'],
  initial: undefined as { readonly exemptBefore: number | null } | undefined,
  fromLast: (event) => event,
});

/** Call at every start, after the rows of a backup have been restored. */
export async function updateUpgradeExemption(database: Queryable, log: EventLog, ratesAreSet: boolean): Promise<void> {
  // This comes first, so that it also takes effect while the log is unavailable.
  if (ratesAreSet)
    await database.query({
      text: 'update starling.rate_limit_upgrade set exempt_before = null, in_log = false where exempt_before is not null',
    });
  const [row] = await database.query<{ exemptBefore: number | null; inLog: boolean }>({
    text: 'select exempt_before::float8 as "exemptBefore", in_log as "inLog" from starling.rate_limit_upgrade',
  });
  if (row?.exemptBefore === null && row.inLog) return;
  const { value: recorded } = await recordedExemption.read(log);
  if (recorded) {
    const exemptBefore = ratesAreSet || row?.exemptBefore === null ? null : recorded.exemptBefore;
    return saveExemption(database, exemptBefore, exemptBefore === recorded.exemptBefore);
  }
  const exemptBefore = row?.exemptBefore ?? null;
  return saveExemption(database, exemptBefore, exemptBefore === null);
}

/** Never renews an exemption that another node has just ended. */
async function saveExemption(database: Queryable, exemptBefore: number | null, inLog: boolean): Promise<void> {
  await database.query({
    text: `insert into starling.rate_limit_upgrade as saved values (true, $1, $2)
      on conflict (single) do update set exempt_before = $1, in_log = $2 where saved.exempt_before is not null or $1 is null`,
    values: [exemptBefore, inLog],
  });
}
