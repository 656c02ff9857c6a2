import { parseAccountKey, type UserId } from '../../events/ids.ts';
import { planAccount, type AccountPlan } from '../../network/identity/handles/new-account.ts';
import { live } from '../../network/model/sql/live-schema.ts';
import { ImportFailed } from '../import-failed.ts';
import { type FileUser, handleOf } from '../users.ts';
import type { NamedContext } from './names.ts';

/**
 * Plans the accounts of those absent users whose handles cannot become keys, and adds them to `names`. It writes nothing.
 * @throws {ImportFailed} if one of the handles cannot be registered.
 */
export async function planGeneratedKeys(
  absent: readonly FileUser[],
  { names, claimer }: NamedContext,
): Promise<Map<FileUser, AccountPlan>> {
  const claimed = await claimer?.services.database.query<{ id: UserId }>({
    text: `select name_id as id from ${live}.handle_claims claim
      where not exists (select from ${live}.handles where name_id = claim.name_id)`,
  });
  const claimedIds = new Set(claimed?.map(({ id }) => id));
  const plans = new Map<FileUser, AccountPlan>();
  for (const user of absent) {
    const handle = handleOf(user);
    if (names.holderOf(user) === null) throw unavailable(handle, 'is reserved');
    if (parseAccountKey(handle) !== undefined && !claimedIds.has(names.idOf(user))) continue;
    if (claimer === undefined) throw unavailable(handle, 'has a dot, which needs a node with a database');
    const plan = await planAccount(claimer.services, handle);
    if (plan.exists) throw unavailable(handle, 'has just been taken');
    names.set(handle, { id: plan.userId, key: plan.key });
    plans.set(user, plan);
  }
  return plans;
}

export function unavailable(handle: string, reason: string): ImportFailed {
  return new ImportFailed(
    'REFUSED',
    `nothing was posted, because the username "${handle}" ${reason}. Rename that user in a table, or import their archive with --author NEW_HANDLE`,
  );
}
