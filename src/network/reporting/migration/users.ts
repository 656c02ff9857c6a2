import { userIdOf } from '../../../events/ids.ts';
import { isDeleted } from '../../identity/external-users/queries.ts';
import { assign, type Assigner } from '../../identity/external-users/service/assign.ts';
import { isHandleReserved } from '../../identity/external-users/service/users.ts';
import { compare, type Outcome } from './outcome.ts';
import { findKnownUsers, type KnownUser } from './queries.ts';
import type { MigratedUser } from './rows.ts';
import { forEachAtOnce, sendWrites, type MigrationServices, toOutcome } from './send.ts';
import type { Handle } from '../../../platform/handle.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';

/** Returns once the read model shows the users. */
export async function migrateUsers(services: MigrationServices, rows: readonly MigratedUser[]): Promise<Outcome[]> {
  const findAll = () =>
    findKnownUsers(
      services.database,
      rows.map(({ id }) => id),
    );
  const before = await findAll();
  const firstById = new Map(rows.toReversed().map((row) => [row.id, row]));
  const attempts = new Map<MigratedUser, Outcome | undefined>();
  await forEachAtOnce(
    rows.filter((row) => !before.has(row.id) && firstById.get(row.id) === row),
    async (row) => void attempts.set(row, await createUser(services, row)),
  );
  const created = attempts.size > 0 ? await findAll() : before;
  const locking = await lockExisting(services, rows, created);
  const users = locking.size > 0 ? await findAll() : created;
  return rows.map((row) => {
    const [attempt, user] = [attempts.get(row), users.get(row.id)];
    if (attempt) return attempt;
    if (user === undefined) return { line: row.line, code: 'user-not-found', message: 'An earlier row with this id was rejected.' };
    const differs = (name: 'handle' | 'name' | 'bio' | 'locked' | 'data') =>
      [name, row[name] !== undefined && row[name] !== user[name]] as const;
    const outcome = compare(
      row.line,
      'user',
      row.id,
      Object.fromEntries((['handle', 'name', 'bio', 'locked', 'data'] as const).map(differs)),
    );
    return outcome === 'unchanged' && locking.has(row) ? 'created' : outcome;
  });
}

/**
 * An account that `ensureUser` or an earlier row created must not publish the private posts that follow. A user who has made it public
 * themselves keeps that choice. Returns the rows that made an account private.
 */
async function lockExisting(services: MigrationServices, rows: readonly MigratedUser[], users: ReadonlyMap<string, KnownUser>) {
  const wanted = rows.filter(({ id, locked }) => locked && users.get(id)?.wasLocked === false);
  const results = await sendWrites(
    services,
    wanted.map(({ id }) => ({ userId: users.get(id)!.userId, command: { type: 'ChangeLock', locked: true } })),
  );
  if (wanted.length > 0) await waitForLogTail(services);
  return new Set(wanted.filter(({ id, line }, index) => toOutcome(results[index]!, line, id) === 'created'));
}

/** Returns undefined if another request was faster. */
async function createUser(services: MigrationServices, row: MigratedUser): Promise<Outcome | undefined> {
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
 * reviving the account. Handles are public and external ids are not, so that needs a secret.
 */
function generateHandle({ siteKey, random }: MigrationServices, externalId: string): Handle {
  const digits = siteKey?.digest('handle of a migrated user', externalId) ?? Buffer.from(random.bytes(8)).toString('hex');
  return `user_${digits.slice(0, 16)}` as Handle;
}
