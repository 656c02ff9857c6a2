import { userIdOf } from '../../../events/ids.ts';
import { counted } from '../../../text/counted.ts';
import { isDeleted } from '../../identity/external-users/queries.ts';
import { assign, type Assigner } from '../../identity/external-users/service/assign.ts';
import { isHandleReserved } from '../../identity/external-users/service/users.ts';
import { findUserEntries } from './ledger.ts';
import { compare, type Outcome } from './outcome.ts';
import { countOpenMigratedPosts, findKnownUsers, type KnownUser } from './queries.ts';
import type { MigratedUser } from './rows.ts';
import { forEachAtOnce, sendWrites, type LegacyRowServices, toOutcome } from './send.ts';
import type { Handle } from '../../../platform/handle.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';

/** Returns once the read model shows the users. */
export async function migrateUsers(services: LegacyRowServices, rows: readonly MigratedUser[]): Promise<Map<MigratedUser, Outcome>> {
  const findAll = () =>
    findKnownUsers(
      services.database,
      rows.map(({ id }) => id),
    );
  const before = await findAll();
  const firstById = new Map(rows.toReversed().map((row) => [row.id, row]));
  const attempts = new Map<MigratedUser, Outcome | undefined>();
  const missing = rows.filter((row) => !before.has(row.id) && firstById.get(row.id) === row);
  const entries = await findUserEntries(
    services,
    missing.map(({ id }) => id),
  );
  await forEachAtOnce(missing, async (row) => {
    attempts.set(row, entries.get(row.id)?.wasDeleted ? notRevived(row) : await createUser(services, row));
  });
  const created = attempts.size > 0 ? await findAll() : before;
  const locking = await lockExisting(services, rows, created);
  const users = locking.size > 0 ? await findAll() : created;
  async function outcomeOf(row: MigratedUser): Promise<Outcome> {
    const [attempt, lock, user] = [attempts.get(row), locking.get(row), users.get(row.id)];
    if (attempt) return attempt;
    if (typeof lock === 'object') return lock;
    if (user === undefined) return { line: row.line, code: 'user-not-found', message: 'An earlier row with this id was rejected.' };
    const differs = (name: 'handle' | 'name' | 'bio' | 'locked' | 'data') =>
      [name, row[name] !== undefined && row[name] !== user[name]] as const;
    const outcome = compare(
      row.line,
      'user',
      row.id,
      Object.fromEntries((['handle', 'name', 'bio', 'locked', 'data'] as const).map(differs)),
    );
    return lock === 'created' ? checkEarlierPosts(services, row, user, outcome) : outcome;
  }
  const outcomes = new Map<MigratedUser, Outcome>();
  for (const row of rows) outcomes.set(row, await outcomeOf(row));
  return outcomes;
}

function notRevived({ line, id }: MigratedUser): Outcome {
  return {
    line,
    code: 'account-deleted',
    message: `The user ${JSON.stringify(id)} was deleted, and a migration does not bring them back.`,
  };
}

/**
 * An account that `ensureUser` or an earlier row created must not publish the private posts that follow. A user who has made it public
 * themselves keeps that choice. Returns the outcome for each row that had an account to make private.
 */
async function lockExisting(services: LegacyRowServices, rows: readonly MigratedUser[], users: ReadonlyMap<string, KnownUser>) {
  const wanted = rows.filter(({ id, locked }) => locked && users.get(id)?.wasLocked === false);
  const results = await sendWrites(
    services,
    wanted.map(({ id }) => ({ userId: users.get(id)!.userId, command: { type: 'ChangeLock', locked: true } })),
  );
  if (wanted.length > 0) await waitForLogTail(services);
  return new Map(wanted.map((row, index) => [row, toOutcome(results[index]!, row.line, row.id)]));
}

/** A row that makes an account private comes too late for the posts that earlier requests have published. */
async function checkEarlierPosts(
  services: LegacyRowServices,
  { line }: MigratedUser,
  { userId }: KnownUser,
  outcome: Outcome,
): Promise<Outcome> {
  const count = await countOpenMigratedPosts(services.database, userId);
  if (count === 0) return outcome === 'unchanged' ? 'created' : outcome;
  const warning = `The account is now private, but anyone can read ${counted(count, 'post')} that came before this row. Delete those that must not be public.`;
  return { line, code: 'conflict', message: typeof outcome === 'object' ? `${outcome.message} ${warning}` : warning };
}

/** Returns undefined if another request was faster. */
async function createUser(services: LegacyRowServices, row: MigratedUser): Promise<Outcome | undefined> {
  const { line, id, name, bio, data, locked, createdAt, handle = generateHandle(services, id) } = row;
  if (await isDeleted(services.database, userIdOf(handle, services.namespace)))
    return { line, code: 'account-deleted', message: `The account "${handle}" was deleted, and a migration does not bring it back.` };
  const taken = { line, code: 'handle-taken', message: `The handle "${handle}" is taken. Choose another, or omit it.` } as const;
  if (await isHandleReserved(services, handle)) return taken;
  const joinedAt = createdAt === undefined ? {} : { joinedAt: Math.min(createdAt, services.clock.now()) };
  const profile = { ...(bio && { bio }), ...(data && { data }), ...(locked && { locked }), ...joinedAt };
  const assigner: Assigner = { services, send: async (userId, command) => (await sendWrites(services, [{ userId, command }]))[0]! };
  const result = await assign(assigner, id, { handle, action: 'create' }, { name, profile });
  if (result.ok) return result.created ? 'created' : undefined;
  return result.error.code === 'account-suspended' ? undefined : taken;
}

/**
 * Starling forgets the external id of a deleted account, but not its handle. Deriving one from the other keeps a repeated migration from
 * reviving an account that the ledger lacks. Handles are public and external ids are not, so that needs a secret.
 */
function generateHandle({ siteKey, random }: LegacyRowServices, externalId: string): Handle {
  const digits = siteKey?.digest('handle of a migrated user', externalId) ?? Buffer.from(random.bytes(8)).toString('hex');
  return `user_${digits.slice(0, 16)}` as Handle;
}
