import DataLoader from 'dataloader';
import { nameIdOf, type UserId } from '../../events/ids.ts';
import type { Handle } from '../../platform/handle.ts';
import { plainArray, type Queryable } from '../../projections/postgres/database.ts';
import { isRemoteHandle } from '../../text/addresses.ts';
import type { Context } from './context.ts';
import { live } from './sql/live-schema.ts';
import type { Holder } from './rows/user-row.ts';

// A name leads to the account that has it or had it last, or to nobody if that account has forgotten it. A name that no rename has touched
// leads to the account that has it as its key, whose id is the name's own.
//
// A rename responds only once the read model shows it, so a lookup need not wait.

export async function readHolders(db: Queryable, nameIds: readonly UserId[]): Promise<Map<UserId, Holder>> {
  const rows = await db.query<{ nameId: UserId } & Holder>({
    name: 'holders of names',
    text: `select distinct on (name_id) name_id as "nameId",
        (select json_build_object('id', id, 'key', user_key) from ${live}.users where id = user_id and handles.handle is not null) as account
      from ${live}.handles where name_id = any($1::uuid[]) order by name_id, place desc`,
    values: [plainArray(nameIds)],
  });
  return new Map(rows.map(({ nameId, account }) => [nameId, { account }]));
}

const idOf = (holder: Holder | null | undefined, nameId: UserId): UserId | undefined => (holder ? holder.account?.id : nameId);

/** The account may not exist. */
export async function readHolder(db: Queryable, nameId: UserId): Promise<UserId | undefined> {
  return idOf((await readHolders(db, [nameId])).get(nameId), nameId);
}

/**
 * Like `readHolder`, for `NAME@HOST` with this site's host. Once the site has federated, that stays with its holder even if the name passes on.
 */
export async function readAddressHolder(db: Queryable, nameId: UserId): Promise<UserId | undefined> {
  const [row] = await db.query<{ id: UserId | null }>({
    name: 'holder of an address',
    text: `select case when handle is not null then user_id end as id from ${live}.handles
      where name_id = $1 order by is_address desc, place desc limit 1`,
    values: [nameId],
  });
  return row ? (row.id ?? undefined) : nameId;
}

/**
 * Returns undefined for a name that leads to the account with that key. Most names are the current handle of that account, whose row the
 * request needs anyway. A cached row proves that too, because it takes two completed renames to give the name to someone else.
 */
export async function findHolder(handle: Handle, context: Context): Promise<Holder | undefined> {
  const { loaders, services } = context;
  const nameId = nameIdOf(handle, services.namespace);
  if (await isOwnKey(handle, nameId, context)) return undefined;
  const read = (ids: readonly UserId[]) => readHolders(services.database, ids).then((found) => ids.map((id) => found.get(id)));
  return loaders.once('holders', () => new DataLoader(read, { cache: false })).load(nameId);
}

/** The account may not exist. */
export async function resolveHandle(handle: Handle, context: Context): Promise<UserId | undefined> {
  return idOf(await findHolder(handle, context), nameIdOf(handle, context.services.namespace));
}

/** Like `resolveHandle`, from the hydration cache if it is attached. */
export async function resolveShownHandle(handle: Handle, context: Context): Promise<UserId | undefined> {
  const { cache } = context.loaders;
  if (cache === undefined) return resolveHandle(handle, context);
  const nameId = nameIdOf(handle, context.services.namespace);
  return (await isOwnKey(handle, nameId, context)) ? nameId : idOf(await cache.holder(nameId), nameId);
}

async function isOwnKey(handle: Handle, nameId: UserId, { loaders }: Context): Promise<boolean> {
  return isRemoteHandle(handle) || (await loaders.shownUser(nameId))?.handle === handle;
}
