import { nameIdOf } from '../../../../events/ids.ts';
import { toGeneratedHandle, type Handle } from '../../../../platform/handle.ts';
import { assign } from '../../../identity/external-users/service/assign.ts';
import { readName } from '../../../identity/handles/queries.ts';
import { isHandleReserved, isGivenUpInProduct } from '../../../identity/handles/reserved.ts';
import type { MigrationServices, Pass } from '../batch.ts';
import { findUserEntries, isOfFormerAccount, recordUsers, type UserEntry } from '../ledger/users.ts';
import { handleTaken, named, type Outcome, type Refusal } from '../outcome.ts';
import { findKnownUsers, findUsedNames, type KnownUser } from '../queries.ts';
import type { UserRow } from '../rows/types.ts';
import type { Renames } from '../renames.ts';
import { claimerOf } from '../send.ts';
import { keptFields, readOwnChanges } from './own-changes.ts';
import { differing, isSameData, missing, namesOf, remaining, type Change, type Plan, type Planner } from './plan.ts';
import { findDeletionTimes, planAccountRestoration } from '../deletions/plans.ts';
import { findPublicPosts } from '../narrowing/stored-posts.ts';
import { restrictThreads } from '../narrowing/write.ts';

export function planUsers(pass: Pass, renames: Renames): Planner<UserRow> {
  const { services } = pass;
  return async (rows) => {
    const ids = rows.map(({ id }) => id);
    const [users, accounts, times] = await Promise.all([
      findKnownUsers(services.database, ids),
      findUserEntries(services, ids),
      findDeletionTimes(pass, rows),
    ]);
    const absent = rows.filter(({ id, deleted }) => !deleted && !users.has(id));
    const handles = new Map(absent.map((row) => [row, row.handle ?? generateHandle(services, row.id)]));
    const nameIds = new Map([...handles].map(([row, handle]) => [row, nameIdOf(handle, services.namespace)]));
    const used = await findUsedNames(services.database, [...nameIds.values()]);
    const plans = new Map<UserRow, Plan>();
    for (const row of rows) {
      const [user, wasDeleted] = [users.get(row.id), accounts.get(row.id)?.wasDeleted === true];
      const isOld = user !== undefined && isOfFormerAccount(row, user, accounts.get(row.id));
      if (user === undefined)
        plans.set(
          row,
          row.deleted
            ? 'unchanged'
            : planAbsent(services, { ...row, handle: handles.get(row)! }, accounts.get(row.id), used.has(nameIds.get(row)!)),
        );
      else if (row.deleted) plans.set(row, isOld ? 'unchanged' : await planDeletion(pass, row, user, times.get(row)!));
      else {
        // The date of a second account tells its rows from those of the first, so it stays.
        const update = await planProfile(pass, wasDeleted ? { ...row, createdAt: undefined } : row, user, isOld, renames.get(row));
        const { userId, deletedAsOf } = user;
        plans.set(
          row,
          deletedAsOf === null ? update : planAccountRestoration(row, { userId, actor: named('user', row.id), deletedAsOf }, update),
        );
      }
    }
    return plans;
  };
}

type NewUserRow = UserRow & { readonly handle: Handle };

function planAbsent(services: MigrationServices, row: NewUserRow, entry: UserEntry | undefined, isHandleUsed: boolean): Plan {
  if (entry?.wasDeleted)
    return { code: 'account-deleted', message: `The ${named('user', row.id)} was deleted, and a migration does not bring them back.` };
  // An earlier row, such as a deleted one, may have said that the account is private.
  const locked = row.locked ?? entry?.isPrivate === true;
  return missing(named('user', row.id), { run: () => createUser(services, { ...row, locked }, isHandleUsed) });
}

async function planDeletion(
  { services, mode }: Pass,
  { id, permanent }: UserRow,
  { userId, deletedAsOf }: KnownUser,
  asOf: number,
): Promise<Plan> {
  if (deletedAsOf !== null && !permanent) return 'unchanged';
  const actor = named('user', id);
  const { fields, hasWritten } = await readOwnChanges(services, userId);
  const message = 'They have written something or edited their profile in Starling. To delete the account anyway, call deleteUser.';
  if (fields.size > 0 || hasWritten) return remaining(actor, { refusal: { code: 'changed-in-starling', message } });
  // The deletion unlinks the external id, so the ledger must know the account beforehand.
  if (mode === 'update') await recordUsers(services, new Map([[id, userId]]));
  const command = permanent ? ({ type: 'DeleteSuspendedAccount' } as const) : ({ type: 'DeferAccountDeletion', asOf } as const);
  return remaining(actor, { writes: [{ userId, actor, command }] });
}

async function planProfile(
  { services, mode }: Pass,
  row: UserRow,
  user: KnownUser,
  isOld: boolean,
  rename: 'renamed' | Refusal | undefined,
): Promise<'unchanged' | Change> {
  const fields = findDifferences(row, user, mode !== 'create');
  if (fields.length === 0) return 'unchanged';
  const actor = named('user', row.id);
  const own = await readOwnChanges(services, user.userId);
  // Even without `update`, an account that `ensureUser` created must not publish the private posts that follow.
  const isWanted = (name: string) =>
    (name === 'locked' && row.locked === true) || (mode !== 'create' && !isOld && (name !== 'handle' || mode === 'compare'));
  const applied = new Set(fields.filter((name) => isWanted(name) && !own.fields.has(name)));
  const left = fields.filter((name) => !applied.has(name));
  const command = {
    type: 'MigrateProfile',
    version: own.version,
    profile: {
      ...(applied.has('name') && { name: row.name! }),
      ...(applied.has('bio') && { bio: row.bio ?? '' }),
      ...(applied.has('bot') && { bot: row.bot! }),
      ...(applied.has('data') && { data: row.data ?? null }),
    },
    ...(applied.has('locked') && { locked: row.locked! }),
    ...(applied.has('createdAt') && { joinedAt: row.createdAt! }),
  } as const;
  const writes = applied.size > 0 ? [{ userId: user.userId, actor, command }] : [];
  // `renameUsers` has made every rename that is possible.
  const lacksHandle = mode === 'update' && !isOld && left.includes('handle') && !own.fields.has('handle');
  const reasons = [
    lacksHandle && (typeof rename === 'object' ? rename : handleTaken(row.handle!)),
    keptFields(left.filter((name) => own.fields.has(name))),
    left.length > 0 && isOld && conflict('The row is older than the account, which replaces a deleted one.'),
    left.length > 0 && mode === 'create' && conflict('Starling keeps what it has, unless you ask for an update.'),
  ].filter((reason) => typeof reason === 'object');
  const refusal = reasons[0] && {
    code: mode === 'create' ? 'conflict' : reasons[0].code,
    message: reasons.map(({ message }) => message).join(' '),
  };
  const shown = mode === 'compare' || left.length === 0 ? fields : left;
  // The lock comes last, so that repeating the row completes an interrupted change.
  const prepare = command.locked ? async () => restrictThreads(services, await findPublicPosts(services, user.userId)) : undefined;
  return { ...differing(actor, shown, { prepare, writes, refusal }), isMissing: mode === 'create' && writes.length > 0 };
}

/** Unless `isExact`, null makes no claim about a field, and neither does the date. */
function findDifferences({ handle, name, bio, locked, bot, data, createdAt }: UserRow, user: KnownUser, isExact: boolean): string[] {
  const isGiven = (value: unknown) => value !== undefined && (isExact || value !== null);
  return namesOf({
    handle: isGiven(handle) && handle !== user.handle,
    name: isGiven(name) && name !== user.name,
    bio: isGiven(bio) && (bio ?? '') !== user.bio,
    locked: isGiven(locked) && locked !== user.locked,
    bot: isGiven(bot) && bot !== user.bot,
    data: isGiven(data) && !isSameData(data, user.data),
    createdAt: isExact && isGiven(createdAt) && createdAt !== user.createdAt,
  });
}

const conflict = (message: string): Refusal => ({ code: 'conflict', message });

/** Returns undefined if another request was faster. */
async function createUser(services: MigrationServices, row: NewUserRow, isHandleUsed: boolean): Promise<Outcome | undefined> {
  const { id, name, bio, data, locked, bot, createdAt, handle } = row;
  const owner = isHandleUsed ? (await readName(services, handle)).owner : null;
  if (owner?.isDeleted)
    return { code: 'account-deleted', message: `The account "${handle}" was deleted, and a migration does not bring it back.` };
  const taken = handleTaken(handle);
  if (await isHandleReserved(services, handle)) return taken;
  const profile = {
    ...(bio && { bio }),
    ...(data && { data }),
    ...(locked && { locked }),
    ...(bot && { bot }),
    ...(createdAt !== undefined && { joinedAt: createdAt }),
  };
  const takesFormer = owner !== null && (await isGivenUpInProduct(services, owner));
  const result = await assign(claimerOf(services), id, { handle, action: 'create' }, { name, profile, takesFormer });
  if (result.ok) return result.created ? 'created' : undefined;
  return result.error.code === 'account-suspended' ? undefined : taken;
}

/**
 * Starling forgets the external id of a deleted account, but not its handle. Deriving one from the other keeps a repeated migration from
 * reviving an account that the ledger lacks. Handles are public and external ids are not, so that needs a secret.
 */
function generateHandle({ siteKey, random }: MigrationServices, externalId: string): Handle {
  const digits = siteKey?.digest('handle of a migrated user', externalId) ?? Buffer.from(random.bytes(8)).toString('hex');
  return toGeneratedHandle(digits);
}
