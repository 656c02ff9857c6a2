import type { UserId } from '../../../events/ids.ts';
import type { Handle } from '../../../platform/handle.ts';
import { readName } from '../../identity/handles/queries.ts';
import { renameAccount, type Renamer } from '../../identity/handles/rename.ts';
import { isHandleReserved, isGivenUpInProduct } from '../../identity/handles/reserved.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import { serverKeyModerator } from '../../model/values/server-key-moderator.ts';
import type { MigrationServices, Pass } from './batch.ts';
import { findOutdatedRows } from './ledger/rows.ts';
import { findUserEntries, isOfFormerAccount } from './ledger/users.ts';
import { handleTaken, type Refusal } from './outcome.ts';
import { readOwnChanges } from './plans/own-changes.ts';
import { findKnownUsers, type KnownUser } from './queries.ts';
import { chooseRow, groupByIdentity } from './rows/duplicates.ts';
import type { UserRow } from './rows/types.ts';
import { claimerOf, forEachAtOnce } from './send.ts';

// Renames precede the other changes to users, because they depend on each other, and a new user may want a handle that one of them frees.
// Each rename waits for at most one other, so they form chains and cycles. A chain starts with the rename whose handle is free. A cycle
// starts by giving one account a generated handle, and an interrupted one is therefore a chain when its rows are sent again.

/** A row without an entry needed no rename, or may not make one. */
export type Renames = ReadonlyMap<UserRow, 'renamed' | Refusal>;

interface Move {
  readonly row: UserRow;
  readonly user: KnownUser;
  readonly handle: Handle;
  /** The account that has the handle now. */
  holderId?: UserId;
}

/** @throws OVERLOADED, TIMEOUT, NOT_CAUGHT_UP */
export async function renameUsers({ services, mode }: Pass, rows: readonly UserRow[]): Promise<Renames> {
  const results = new Map<UserRow, 'renamed' | Refusal>();
  if (mode !== 'update') return results;
  const wanted = await findMoves(services, rows);
  const possible = new Set<Move>();
  await forEachAtOnce(wanted, async (move) => {
    if ((await readOwnChanges(services, move.user.userId)).fields.has('handle')) return;
    const refusal = await checkMove(services, move);
    // It remains for a move that waits for a handle in vain.
    results.set(move.row, refusal ?? handleTaken(move.handle));
    if (refusal === undefined) possible.add(move);
  });
  await forEachAtOnce(toSequences(wanted.filter((move) => possible.has(move))), async (sequence) => {
    for (const { row, user, handle, holderId } of sequence) {
      const renamer: Renamer = {
        ...claimerOf(services),
        by: serverKeyModerator,
        catchUp: () => waitForLogTail(services),
        mayTake: (owner) => owner.id === holderId || isGivenUpInProduct(services, owner),
      };
      if (!(await renameAccount(renamer, { userId: user.userId, handle })).ok) return;
      results.set(row, 'renamed');
    }
  });
  return results;
}

async function findMoves(services: MigrationServices, all: readonly UserRow[]): Promise<Move[]> {
  const rows = groupByIdentity(all)
    .map((group) => chooseRow(group, 'update'))
    .filter(({ handle, deleted }) => handle !== undefined && !deleted);
  const users = await findKnownUsers(
    services.database,
    rows.map(({ id }) => id),
  );
  const changed = rows.filter(({ id, handle }) => users.has(id) && users.get(id)!.handle !== handle);
  if (changed.length === 0) return [];
  const [outdated, entries] = await Promise.all([
    findOutdatedRows(services, changed),
    findUserEntries(
      services,
      changed.map(({ id }) => id),
    ),
  ]);
  return changed
    .map((row) => ({ row, user: users.get(row.id)!, handle: row.handle! }))
    .filter(({ row, user }) => !outdated.has(row) && !isOfFormerAccount(row, user, entries.get(row.id)));
}

/** Sets `holderId`. */
async function checkMove(services: MigrationServices, move: Move): Promise<Refusal | undefined> {
  const { user, handle } = move;
  const { owner } = await readName(services, handle);
  if (owner?.id === user.userId) return undefined;
  if (await isHandleReserved(services, handle)) return handleTaken(handle);
  if (owner?.isCurrent && !owner.isDeleted) move.holderId = owner.id;
  else if (owner && !(await isGivenUpInProduct(services, owner))) return handleTaken(handle);
  return undefined;
}

/** Orders the moves that can succeed. Of several that want one handle, the first gets it. */
function toSequences(moves: readonly Move[]): Move[][] {
  const byHandle = new Map(moves.toReversed().map((move) => [move.handle, move]));
  const followerOf = new Map([...byHandle.values()].map((move) => [move.holderId, move]));
  const starts = [...byHandle.values()].toSorted((a, b) => Number(a.holderId !== undefined) - Number(b.holderId !== undefined));
  const seen = new Set<Move>();
  return starts.flatMap((start) => {
    const sequence: Move[] = [];
    let move: Move | undefined = start;
    for (; move && !seen.has(move); move = followerOf.get(move.user.userId)) {
      seen.add(move);
      sequence.push(move);
    }
    return sequence.length > 0 && (start.holderId === undefined || move === start) ? [sequence] : [];
  });
}
