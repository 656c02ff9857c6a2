import type { Author, Authors, Pass } from './batch.ts';
import { findEntriesById, findOutdatedRows } from './ledger/rows.ts';
import { findUserEntries, recordUsers } from './ledger/users.ts';
import { codeOf, type Outcome, type Refusal } from './outcome.ts';
import { findKnownUsers } from './queries.ts';
import type { InvalidRows } from './rows/invalid-rows.ts';
import type { UserRow } from './rows/types.ts';
import { keyOf } from './ledger/keys.ts';
import { setHolds } from './holds/store.ts';

/** These concern only the profile: the row has been understood. */
const understood = new Set<Refusal['code'] | undefined>([undefined, 'conflict', 'changed-in-starling']);

/** Records what has become of the users' rows, and looks up the users. */
export async function resolveAuthors(
  { services, mode }: Pass,
  referenced: readonly string[],
  outcomes: ReadonlyMap<UserRow, Outcome>,
  invalid: InvalidRows | undefined,
): Promise<Authors> {
  const ids = [...new Set([...referenced, ...[...outcomes.keys()].map(({ id }) => id), ...(invalid?.user.keys() ?? [])])];
  const [known, before] = await Promise.all([findKnownUsers(services.database, ids), findUserEntries(services, ids)]);
  const [rejected, privates] = [new Map<string, boolean>(), new Map<string, boolean>()];
  const add = (id: string, isRejected: boolean, isPrivate?: boolean) => {
    // If a batch has several rows for a user, the narrower value wins.
    const key = keyOf(services, 'user', id);
    rejected.set(key, rejected.get(key) === true || isRejected);
    if (isPrivate !== undefined) privates.set(key, privates.get(key) === true || isPrivate);
  };
  for (const id of invalid?.user.keys() ?? []) add(id, true);
  const outdated = await findOutdatedRows(services, [...outcomes.keys()]);
  for (const [{ id, locked, deleted }, outcome] of [...outcomes].filter(([row]) => !outdated.has(row))) {
    // If an account outlives the row that deletes it, that user's posts must not be published.
    if (deleted) add(id, !(known.has(id) && before.get(id)!.wasDeleted), locked);
    else if (codeOf(outcome) === 'handle-taken') add(id, !known.has(id), locked);
    else if (codeOf(outcome) !== 'outdated') add(id, !understood.has(codeOf(outcome)), locked);
  }
  if (mode !== 'compare') {
    await recordUsers(services, new Map([...known].flatMap(([id, { userId }]) => (before.get(id)!.hasAccount ? [] : [[id, userId]]))));
    await setHolds(services, 'private', privates);
    await setHolds(services, 'user', rejected);
  }
  const entries = rejected.size > 0 ? await findUserEntries(services, ids) : before;
  const rows = await findEntriesById(services, 'user', invalid?.hasUnknownUser ? ids : ids.filter((id) => !known.has(id)));

  const users = new Map<string, Author>();
  for (const [id, user] of known) {
    const { wasDeleted, isRejected, isPrivate: isPrivateInProduct } = entries.get(id)!;
    const row = isRejected ? 'rejected' : rows.get(id)?.version === null ? 'unknown' : undefined;
    users.set(
      id,
      Object.assign(user, { isPrivate: user.locked || isPrivateInProduct, isPrivateInProduct, row, hasReturned: wasDeleted } as const),
    );
  }
  const deleted = ids.filter((id) => (known.has(id) ? known.get(id)!.deletedAsOf !== null : rows.get(id)!.isDeleted));
  return { users, deletedUsers: new Map(deleted.map((id) => [id, { isPrivate: entries.get(id)!.isPrivate }])) };
}
