import type { InvalidUsers } from './invalid-users.ts';
import { findUserEntries, recordUsers, type UserFacts } from './ledger.ts';
import type { Outcome } from './outcome.ts';
import { findKnownUsers, type KnownUser } from './queries.ts';
import type { MigratedUser } from './rows.ts';
import type { LegacyRowServices } from './send.ts';

/** A user whom the rows of a batch refer to. */
export interface Author extends KnownUser {
  /** The account is private here or in the product. A user who has made it public here has not published their earlier posts by that. */
  readonly isPrivate: boolean;
  /** `unknown` if the user has no row, and this batch has an invalid line that may be theirs. */
  readonly row: 'rejected' | 'unknown' | undefined;
  /** The user has deleted an account, and then got this one. */
  readonly hasReturned: boolean;
}

/** Records what has become of the users' rows, and returns the users that exist, by external id. */
export async function resolveAuthors(
  services: LegacyRowServices,
  referenced: readonly string[],
  outcomes: ReadonlyMap<MigratedUser, Outcome>,
  invalid: InvalidUsers | undefined,
): Promise<Map<string, Author>> {
  const ids = new Set([...referenced, ...[...outcomes.keys()].map(({ id }) => id), ...(invalid?.ids ?? [])]);
  const users = await findKnownUsers(services.database, [...ids]);
  const facts = new Map<string, UserFacts>();
  const add = (id: string, isRejected?: boolean, isPrivate?: boolean) => {
    // If a batch has several rows for a user, the narrower value wins.
    const known = facts.get(id);
    facts.set(id, {
      userId: users.get(id)?.userId,
      isRejected: known?.isRejected === true || isRejected,
      isPrivate: known?.isPrivate === true || (isPrivate ?? known?.isPrivate),
    });
  };
  for (const id of users.keys()) add(id);
  for (const id of invalid?.ids ?? []) add(id, true);
  // A conflict concerns only the profile: its row has been understood.
  for (const [{ id, locked }, outcome] of outcomes) add(id, typeof outcome === 'object' && outcome.code !== 'conflict', locked);
  await recordUsers(services, facts);
  const entries = await findUserEntries(services, [...users.keys()]);
  return new Map(
    [...users].map(([id, user]) => {
      const { wasDeleted, isRejected, isPrivate } = entries.get(id)!;
      const row = isRejected ? 'rejected' : isRejected === null && invalid?.hasUnknown ? 'unknown' : undefined;
      return [id, { ...user, isPrivate: user.locked || isPrivate === true, row, hasReturned: wasDeleted }];
    }),
  );
}
