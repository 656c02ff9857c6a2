import type { Author, Authors, Pass } from './batch.ts';
import { findEntriesById, findOutdatedRows } from './ledger/rows.ts';
import { findUserEntries, recordUsers, type UserFacts } from './ledger/users.ts';
import { codeOf, type Outcome, type Refusal } from './outcome.ts';
import { findKnownUsers } from './queries.ts';
import type { InvalidRows } from './rows/invalid-rows.ts';
import type { UserRow } from './rows/types.ts';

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
  const facts = new Map<string, UserFacts>();
  const add = (id: string, isRejected?: boolean, isPrivate?: boolean) => {
    // If a batch has several rows for a user, the narrower value wins.
    const other = facts.get(id);
    facts.set(id, {
      userId: known.get(id)?.userId,
      isRejected: other?.isRejected === true || isRejected,
      isPrivate: other?.isPrivate === true || (isPrivate ?? other?.isPrivate),
    });
  };
  for (const id of known.keys()) if (!before.get(id)?.hasAccount) add(id);
  for (const id of invalid?.user.keys() ?? []) add(id, true);
  const outdated = await findOutdatedRows(services, [...outcomes.keys()]);
  for (const [{ id, locked, deleted }, outcome] of [...outcomes].filter(([row]) => !outdated.has(row))) {
    // If an account outlives the row that deletes it, that user's posts must not be published.
    if (deleted) add(id, !(known.has(id) && before.get(id)?.wasDeleted), locked);
    else if (codeOf(outcome) !== 'outdated') add(id, !understood.has(codeOf(outcome)), locked);
  }
  if (mode !== 'compare') await recordUsers(services, facts);
  const entries = new Map([...before, ...(await findUserEntries(services, [...facts.keys()]))]);

  const users = new Map<string, Author>();
  for (const [id, user] of known) {
    const { wasDeleted = false, isRejected = null, isPrivate } = entries.get(id) ?? {};
    const row = isRejected ? 'rejected' : isRejected === null && invalid?.hasUnknownUser ? 'unknown' : undefined;
    const isPrivateInProduct = isPrivate === true;
    users.set(
      id,
      Object.assign(user, { isPrivate: user.locked || isPrivateInProduct, isPrivateInProduct, row, hasReturned: wasDeleted } as const),
    );
  }
  const absent = await findEntriesById(
    services,
    'user',
    ids.filter((id) => !known.has(id)),
  );
  const deleted = [...absent].filter(([, { isDeleted }]) => isDeleted);
  return { users, deletedUsers: new Map(deleted.map(([id]) => [id, { isPrivate: entries.get(id)?.isPrivate === true }])) };
}
