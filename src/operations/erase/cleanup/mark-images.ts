import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import { packEventPosition } from '../../../events/position.ts';
import { isInUseAt, takeSweeperLock } from '../../../network/instance/media/sweeper.ts';
import { newLease } from '../../../network/instance/media/uploads.ts';
import { live } from '../../../network/model/sql/live-schema.ts';
import type { Node } from '../../../node/node.ts';
import { plainArray } from '../../../projections/postgres/database.ts';
import type { ScrubPorts } from '../../../projections/postgres/scrub/waiting.ts';
import { waitUntilReadable } from '../../runtime/wait.ts';
import type { ErasurePlan, ErasureScope } from '../plan.ts';

// The owner of a deleted post can attach its image to a new one, even during an erasure. So this follows the sweeper's protocol, except that
// it waits for a command's deadline instead of a whole lease:
//
//   1. Read the leases. A claim renews the lease before its command is sent.
//   2. Wait until those commands have ended, and the read model contains their events.
//   3. Mark the images that are still unused and have not been claimed again. They can then no longer be claimed.

const imagesPerBatch = 500;
const claimSettlesMs = limits.commandDeadlineMs + 1_000;

/** The sweeper renews leases too, so a renewal does not prove that an image is wanted. */
const attemptsMax = 3;

/** Marks the uploads of erased content for deletion. Returns how many were claimed too often to be marked. */
export async function markErasedImages(
  node: Node,
  ports: ScrubPorts,
  plan: Pick<ErasurePlan, 'hasImage'>,
  scope: ErasureScope,
): Promise<number> {
  // The plan knows nothing about uses after the cutoff, which may be in their grace period.
  const isUnused = `state <> 'going' and not ${isInUseAt(String(scope.now))} and not exists (
    select from ${live}.picture_uses uses where uses.id = uploads.id and place >= ${packEventPosition(scope.cutoff + 1, 0)})`;
  let contested = 0;
  for (let after = ''; ;) {
    ports.signal.throwIfAborted();
    const rows = await ports.database.query<{ id: string; owner: UserId }>({
      text: `select id, owner from starling.uploads where id > $1 and ${isUnused} order by id limit ${imagesPerBatch}`,
      values: [after],
    });
    if (rows.length === 0) return contested;
    const ids = rows.filter(({ id, owner }) => plan.hasImage(id, owner)).map(({ id }) => id);
    contested += await markBatch(node, ports, ids, isUnused);
    after = rows.at(-1)!.id;
    await ports.pauseIfDue();
  }
}

async function markBatch(node: Node, { database, clock, signal }: ScrubPorts, ids: readonly string[], isUnused: string): Promise<number> {
  const isCandidate = `id = any($1::text[]) and ${isUnused}`;
  for (let attempts = 0; ; attempts++) {
    const [found] = await database.query<{ count: number; lastLease: string | null; sinceClaimMs: number | null }>({
      text: `select count(*)::integer, max(lease_ends)::text as "lastLease",
          extract(epoch from ${newLease} - max(lease_ends) filter (where state = 'claimed'))::float8 * 1000 as "sinceClaimMs"
        from starling.uploads where ${isCandidate}`,
      values: [plainArray(ids)],
    });
    const { count, lastLease, sinceClaimMs } = found!;
    if (count === 0 || attempts === attemptsMax) return count;
    if (sinceClaimMs !== null && sinceClaimMs < claimSettlesMs) await clock.sleep(claimSettlesMs - Math.max(0, sinceClaimMs), signal);
    signal.throwIfAborted();
    await waitUntilReadable(node, { signal, report: () => undefined });
    await database.transaction({}, async (db) => {
      await takeSweeperLock(db);
      await db.query({
        text: `update starling.uploads set state = 'going' where ${isCandidate} and (lease_ends is null or lease_ends <= $2)`,
        values: [plainArray(ids), lastLease],
      });
    });
  }
}
