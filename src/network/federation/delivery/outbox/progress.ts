import { SiteSetting } from '../../../model/settings/site-setting.ts';
import { deliveryProgressStream, type RetractionsDelivered } from './events.ts';
import type { FederatingJobServices } from '../../server/services.ts';
import { packEventPosition, unpackPosition } from '../../../../events/position.ts';

// The queue is in no backup, and is lost with the database. A summary of it in the log says which retractions and state must then be sent again.

/** Times are in milliseconds since the epoch. */
export type Progress = Pick<RetractionsDelivered, 'until' | 'behind'>;

export const progressSetting = new SiteSetting({
  stream: deliveryProgressStream,
  events: ['RetractionsDelivered'],
  initial: undefined as (Progress & { readonly recordedAt: number }) | undefined,
  fromLast: ({ until, behind }, { time }) => ({ until, behind, recordedAt: time }),
});

const dayMs = 24 * 3_600_000;
/** For a log without a summary: that of a new site, or of an earlier release. */
const assumedBacklogMs = 30 * dayMs;
/** This many of the longest host names fit in a commit. */
const hostsMax = 1_000;

export async function readProgress({ log, clock }: FederatingJobServices): Promise<Progress> {
  return (await progressSetting.read(log)).value ?? { until: clock.now() - assumedBacklogMs, behind: [] };
}

/** Appends a summary once a day, unless nothing has happened. */
export async function recordProgress({ database, log, clock, systemStreams }: FederatingJobServices): Promise<void> {
  await progressSetting.change(systemStreams, async (last, { commit }) => {
    if (last && Math.abs(clock.now() - last.recordedAt) < dayMs) return [];
    const [queue] = await database.query<{ place: string; behind: Progress['behind'] }>({
      text: `select place, (select coalesce(json_agg(json_build_array(host, since) order by since), '[]') from (
          select host, floor(extract(epoch from min(created_at)) * 1000) as since from starling.federation_deliveries
          where (is_retraction or is_state) and expires_at > now() group by host order by since limit ${hostsMax + 1}) oldest) as behind
        from starling.federation_checkpoints where log_id = $1 and place / ${packEventPosition(1, 0)} > greatest(resend_until, $2)`,
      values: [log.id, commit],
    });
    const collected = queue && (await log.commitAt(unpackPosition(log.id, queue.place)));
    if (!collected) return [];
    const until = Math.min(collected.time, clock.now(), queue.behind[hostsMax]?.[1] ?? Infinity);
    return [{ type: 'RetractionsDelivered', until, behind: queue.behind.slice(0, hostsMax).filter(([, since]) => since < until) }];
  });
}
