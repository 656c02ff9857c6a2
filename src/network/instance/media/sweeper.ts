import type { Clock } from '../../../platform/clock.ts';
import type { EventLog } from '../../../events/event-log.ts';
import { limits } from '../../../config/limits.ts';
import type { Logger } from '../../../platform/logger.ts';
import { variants } from '../../../media/image.ts';
import type { MediaStore } from '../../../media/store/media-store.ts';
import type { Metrics } from '../../../platform/metrics.ts';
import { placeText } from '../../../events/position.ts';
import type { Database, Session } from '../../../projections/postgres/database.ts';
import type { CaughtUp } from '../../../projections/runner/caught-up.ts';
import { repeat } from '../../../platform/repeat.ts';
import type { Pictures } from './pictures.ts';
import { insertMissingUploads, newLease, wasUsed } from './uploads.ts';
import { live } from '../../model/live-schema.ts';

// Deletes the files that nothing shows. A post may be on its way to the log, or from there to the read model. So:
//
//   1. Note the time, and then the end of the log.
//   2. In one statement, which sees the read model at that end, mark uploads whose lease ended before that time and that are not in use.
//   3. Delete their files, and then their rows. What is marked cannot be claimed.
//
// test/network/instance/media/sweeper-rule.test.ts tries all orders of events. Any number of sweepers may run, and die at any step.

const firstSweepMs = 60_000;
const sweepEveryMs = 3_600_000;

export interface SweeperPorts {
  readonly pictures: Pick<Pictures, 'uploads' | 'storage'>;
  readonly log: Pick<EventLog, 'tail'>;
  readonly database: Database;
  readonly caughtUp: Pick<CaughtUp, 'waitFor'>;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

interface SweeperSettings {
  /** Takes the place of `limits.sweepDoubtfulMax`. */
  readonly sweepMax?: number | undefined;
}

export function startSweeper(ports: SweeperPorts, settings: SweeperSettings): { stop(): Promise<void> } {
  const routine = { firstMs: firstSweepMs, everyMs: sweepEveryMs, failure: 'unused pictures could not be deleted: it is tried every hour' };
  return { stop: repeat(ports, routine, async (signal) => void (await sweep(ports, settings, signal))) };
}

export async function sweep(
  ports: SweeperPorts,
  { sweepMax = limits.sweepDoubtfulMax }: SweeperSettings = {},
  signal?: AbortSignal,
): Promise<void> {
  const { pictures, database, log, caughtUp, logger, metrics } = ports;
  if (pictures.storage === undefined) return;
  await pictures.storage.removeAbandoned();
  if ((await database.query({ text: 'select from starling.sweeper_rests where until > now()' })).length > 0) return;
  const [noted] = await database.query<{ now: string }>({ text: 'select now()::text' });
  const end = (await log.tail())?.position;
  if (end === undefined || !(await caughtUp.waitFor(['network'], end, limits.caughtUpTimeoutMs, true))) return;
  const spared = await database.transaction({ unlimited: true }, async (session) => {
    // Two sweepers could lock rows in different orders.
    await session.query({ text: `select pg_advisory_xact_lock(hashtext('starling.sweeper'))` });
    await followUses(session);
    return mark(session, noted!.now, placeText(end), sweepMax);
  });
  metrics.mediaSpared.set(spared);
  if (spared > 0)
    logger.warn(
      { pictures: spared },
      'many pictures are for posts that the read model lacks, and are spared: if no posts are lost, start with --sweep-max and this number',
    );
  await deleteMarked(ports, pictures.storage.store, signal);
}

/** SQL over a row of `picture_uses`: was it the avatar or header image when a still open report about the profile was filed? */
export const isReportedProfilePicture = `exists (select from ${live}.reports
  where reports.user_id = picture_uses.shown_by and reports.post_id is null and closed_at is null
    and reports.place between picture_uses.place and picture_uses.ended)`;

/** SQL over a row of `picture_uses`. Deleting a reported post does not destroy the evidence. */
const holds = `(ended is null or shown_by in (select post_id from ${live}.reports where closed_at is null) or ${isReportedProfilePicture})`;
const isInUse = `exists (select from ${live}.picture_uses where picture_uses.id = uploads.id and ${holds})`;

/** What falls out of use gets one more lease, for who deletes a post to write it again. None of this shortens a picture's life. */
async function followUses(session: Session): Promise<void> {
  const statements = [
    // After PostgreSQL was lost, the log still knows these.
    insertMissingUploads(holds),
    `update starling.uploads set lease_ends = null, state = 'claimed' where lease_ends is not null and state <> 'going' and ${isInUse}`,
    `update starling.uploads set lease_ends = ${newLease} where lease_ends is null and not ${isInUse}`,
  ];
  for (const text of statements) await session.query({ text });
}

/**
 * Returns how many it spared. A picture is doubtful if it was claimed, but the read model never heard of it. A refused post leaves some of those;
 * very many mean that something is lost.
 */
async function mark(session: Session, noted: string, end: string, doubtfulMax: number): Promise<number> {
  const [found] = await session.query<{ count: string }>({
    text: `
      with unused as (
        select id, state = 'claimed' and not ${wasUsed} as doubtful from starling.uploads
        where lease_ends < $1 and state <> 'going' and not ${isInUse}
          and (select place from starling.checkpoints where projection = '${live}') >= $2
      ), spared as (
        select id from unused
        where doubtful and (select count(*) from unused where doubtful) > greatest($3, (select count(*) / 100 from starling.uploads))
      ), marked as (
        -- The lease once more: PostgreSQL checks it again for a row that is being claimed right now.
        update starling.uploads set state = 'going' where lease_ends < $1 and id in (select id from unused except select id from spared)
      )
      select count(*) from spared`,
    values: [noted, end, doubtfulMax],
  });
  return Number(found!.count);
}

async function deleteMarked({ database, metrics }: SweeperPorts, store: MediaStore, signal?: AbortSignal): Promise<void> {
  for (const { id } of await database.query<{ id: string }>({ text: `select id from starling.uploads where state = 'going'` })) {
    if (signal?.aborted) return;
    await Promise.all(variants.map((variant) => store.delete(`${id}.${variant}`)));
    const deleted = await database.query({ text: 'delete from starling.uploads where id = $1 returning id', values: [id] });
    metrics.mediaSwept.inc(deleted.length);
  }
}
