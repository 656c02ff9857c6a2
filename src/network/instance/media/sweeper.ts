import type { Clock } from '../../../platform/clock.ts';
import type { EventLog } from '../../../events/event-log.ts';
import { limits } from '../../../config/limits.ts';
import type { Logger } from '../../../platform/logger.ts';
import { variants } from '../../../media/image.ts';
import type { MediaStore } from '../../../media/store/media-store.ts';
import type { Metrics } from '../../../platform/metrics.ts';
import { positionParameter } from '../../../events/position.ts';
import type { Database, Queryable } from '../../../projections/postgres/database.ts';
import type { CaughtUp } from '../../../projections/runner/caught-up.ts';
import type { Storage } from '../../../media/storage.ts';
import { deleteUploadRow, insertMissingUploads, newLease, wasUsed, type Uploads, isLastingUse } from './uploads.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PeriodicJob } from '../../model/jobs/job.ts';
import { isHeldImage } from '../../visibility/holds-sql.ts';

// Garbage-collects unused media. A post that uses an image may not have reached the log or the read model yet, so the order of steps
// matters:
//
//   1. Record the current time, and then the end of the log.
//   2. Once the read model has reached that position, mark in one statement all unused uploads whose lease expired before that time.
//   3. Delete their files, and then their rows. Marked uploads can no longer be claimed.
//
// test/network/instance/media/sweeper-rule.test.ts checks every interleaving. Any number of sweepers may run, and each may crash at any
// step.

export interface SweeperPorts {
  readonly images: { readonly uploads: Uploads; readonly storage: Storage | undefined };
  readonly log: Pick<EventLog, 'tail'>;
  readonly database: Database;
  readonly caughtUp: Pick<CaughtUp, 'waitFor'>;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

interface SweeperSettings {
  /** Overrides `limits.sweepDoubtfulMax`. */
  readonly sweepMax?: number | undefined;
}

export function sweeperJob(ports: SweeperPorts, settings: SweeperSettings): PeriodicJob {
  return {
    name: 'sweeper of pictures',
    sends: false,
    firstMs: 60_000,
    intervalMs: 3_600_000,
    failure: 'could not delete unused images; retrying every hour',
    run: async (signal) => void (await sweep(ports, settings, signal)),
  };
}

export async function sweep(
  ports: SweeperPorts,
  { sweepMax = limits.sweepDoubtfulMax }: SweeperSettings = {},
  signal?: AbortSignal,
): Promise<void> {
  const { images, database, log, caughtUp, logger, metrics } = ports;
  if (images.storage === undefined) return;
  await images.storage.removeAbandoned();
  const isPaused = (await database.query({ text: 'select from starling.sweeper_rests where until > now()' })).length > 0;
  // A pause only stops marking. An erasure on a node without the media store relies on gateways to delete what it has marked.
  if (isPaused) return deleteMarked(ports, images.storage.store, signal);
  const [cutoff] = await database.query<{ now: string }>({ text: 'select now()::text' });
  const end = (await log.tail())?.position;
  if (end === undefined || !(await caughtUp.waitFor(['network'], end, limits.caughtUpTimeoutMs, true))) return;
  const spared = await database.transaction({ noTimeout: true }, async (db) => {
    await takeSweeperLock(db);
    await updateLeases(db);
    return markForDeletion(db, cutoff!.now, positionParameter(end), sweepMax);
  });
  metrics.mediaSpared.set(spared);
  if (spared > 0)
    logger.warn(
      { pictures: spared },
      'not deleting many images whose posts are missing from the read model; if no posts were lost, restart with --sweep-max set to this count',
    );
  await deleteMarked(ports, images.storage.store, signal);
}

/** Concurrent sweepers could deadlock by locking rows in different orders. */
export async function takeSweeperLock(db: Queryable): Promise<void> {
  await db.query({ text: `select pg_advisory_xact_lock(hashtext('starling.sweeper'))` });
}

/** SQL condition on a `picture_uses` row: the use lasts, or is held as evidence. Deleting a post must not destroy the evidence. */
const isRetained = (now?: string): string => `(${isLastingUse('picture_uses')} or ${isHeldImage(now)})`;

/** SQL condition on an `uploads` row: its files must be kept. By default, holds are evaluated by PostgreSQL's clock. */
export const isInUseAt = (now?: string): string =>
  `exists (select from ${live}.picture_uses where picture_uses.id = uploads.id and ${isRetained(now)})`;

export const isInUse = isInUseAt();

/**
 * Gives every image that must be kept a row, even if its files are missing, because only a row can be reported, repaired or given up. The
 * uses are replayed from the log, whereas a restore or the loss of PostgreSQL can lose rows.
 */
export async function recreateNeededUploads(db: Queryable): Promise<void> {
  await db.query({ text: insertMissingUploads(isRetained()) });
}

/**
 * Updates leases from the read model. An image that is no longer used gets one more lease, so that its owner can delete and redraft a post.
 * No statement here shortens an image's life.
 */
async function updateLeases(db: Queryable): Promise<void> {
  await recreateNeededUploads(db);
  const statements = [
    `update starling.uploads set lease_ends = null, state = 'claimed' where lease_ends is not null and state <> 'going' and ${isInUse}`,
    `update starling.uploads set lease_ends = ${newLease} where lease_ends is null and not ${isInUse}`,
  ];
  for (const text of statements) await db.query({ text });
}

/**
 * Marks unused uploads for deletion, and returns how many doubtful ones it skipped. An upload is doubtful if it was claimed but never
 * appeared in the read model. Rejected posts leave a few of these, but a large number suggests data loss.
 */
async function markForDeletion(db: Queryable, cutoff: string, end: string, doubtfulMax: number): Promise<number> {
  const [found] = await db.query<{ count: string }>({
    text: `
      with unused as (
        select id, state = 'claimed' and not ${wasUsed} as doubtful from starling.uploads
        where lease_ends < $1 and state <> 'going' and not ${isInUse}
          and (select place from starling.checkpoints where projection = '${live}') >= $2
      ), spared as (
        select id from unused
        where doubtful and (select count(*) from unused where doubtful) > greatest($3, (select count(*) / 100 from starling.uploads))
      ), marked as (
        -- The lease condition is repeated so that PostgreSQL rechecks it on a row that is being claimed concurrently.
        update starling.uploads set state = 'going' where lease_ends < $1 and id in (select id from unused except select id from spared)
      )
      select count(*) from spared`,
    values: [cutoff, end, doubtfulMax],
  });
  return Number(found!.count);
}

async function deleteMarked({ database, metrics }: SweeperPorts, store: MediaStore, signal?: AbortSignal): Promise<void> {
  for (const { id } of await database.query<{ id: string }>({ text: `select id from starling.uploads where state = 'going'` })) {
    if (signal?.aborted) return;
    await Promise.all(variants.map((variant) => store.delete(`${id}.${variant}`)));
    metrics.mediaSwept.inc(await deleteUploadRow(database, id));
  }
}
