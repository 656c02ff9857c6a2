import { limits } from '../../../config/limits.ts';
import { nameIdOf, type UserId } from '../../../events/ids.ts';
import { positionParameter, type Position } from '../../../events/position.ts';
import { generatedHandlePattern, type AccountKey, type Handle } from '../../../platform/handle.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { NetworkServices } from '../../model/context.ts';
import { live } from '../../model/sql/live-schema.ts';
import { isDeleted } from '../../visibility/accounts-sql.ts';
import { newestFirst } from '../../model/sql/address-name.ts';

export type NameServices = Pick<NetworkServices, 'database' | 'namespace'>;

/** Everything that decides who can take a name, as of one moment. */
export interface NameState {
  readonly handle: Handle;
  readonly nameId: UserId;
  /** Whether an account has the name as its key. */
  readonly isKey: boolean;
  /** The account that has the name, or had it last. */
  readonly owner: { readonly id: UserId; readonly key: AccountKey; readonly isCurrent: boolean; readonly isDeleted: boolean } | null;
  /** The account that other servers may know by this name. */
  readonly addressOwnerId: UserId | null;
  /** The latest claim. It is open while its account can still complete it. */
  readonly claim: { readonly number: number; readonly userId: UserId; readonly version: number; readonly isOpen: boolean } | null;
}

const versionOf = (user: string): string =>
  `coalesce((select version from ${live}.handle_changes where user_id = ${user} order by place desc limit 1), 0)`;

const lastHolder = (where = 'true'): string =>
  `coalesce((select user_id from ${live}.handles where name_id = $1 and ${where} order by place desc limit 1),
    (select id from ${live}.users where id = $1))`;

export async function readName({ database, namespace }: NameServices, handle: Handle): Promise<NameState> {
  const nameId = nameIdOf(handle, namespace);
  const [found] = await database.query<Omit<NameState, 'handle' | 'nameId'>>({
    name: 'state of a name',
    text: `select exists (select from ${live}.users where id = $1) as "isKey", ${lastHolder('is_address')} as "addressOwnerId",
      (select json_build_object('id', id, 'key', user_key, 'isCurrent', handle = $2, 'isDeleted', ${isDeleted('users.id')})
        from ${live}.users where id = ${lastHolder()}) as owner,
      (select json_build_object('number', number, 'userId', user_id, 'version', version, 'isOpen', version = ${versionOf('claim.user_id')})
        from ${live}.handle_claims claim where name_id = $1) as claim`,
    values: [nameId, handle],
  });
  return { handle, nameId, ...found! };
}

export interface NamedAccount {
  readonly id: UserId;
  readonly key: AccountKey;
  readonly handle: Handle;
  readonly name: string;
  readonly version: number;
  readonly hasExternalId: boolean;
  /** When the member made their latest changes, newest first. */
  readonly changedAt: readonly number[];
}

/** Returns undefined for an unknown, remote or deleted account. */
export async function readNamedAccount(db: Queryable, id: UserId): Promise<NamedAccount | undefined> {
  const [found] = await db.query<NamedAccount>({
    name: 'named account',
    text: `select id, user_key as key, handle, name, ${versionOf('$1')} as version,
        exists (select from ${live}.external_users where user_id = $1) as "hasExternalId",
        array(select at::float8 from ${live}.handle_changes where user_id = $1 and is_rename and by_member
          order by place desc limit ${limits.handleChangesMax}) as "changedAt"
      from ${live}.users where id = $1 and host is null and not ${isDeleted('users.id')}`,
    values: [id],
  });
  return found;
}

export interface FormerHandle {
  readonly handle: Handle;
  /** False if it has passed to another account. */
  readonly isReserved: boolean;
}

/** The handles that the user has had and not forgotten, newest first, except generated ones. */
export function listFormerHandles(db: Queryable, id: UserId): Promise<FormerHandle[]> {
  return db.query({
    text: `select own.handle,
        not exists (select from ${live}.handles later where later.name_id = own.name_id and later.place > own.place) as "isReserved"
      from ${live}.handles own join ${live}.users on id = own.user_id
      where own.user_id = $1 and own.handle <> users.handle and own.handle !~ '^${generatedHandlePattern}$'
      order by ${newestFirst('own')} limit ${limits.pageSizeMax}`,
    values: [id],
  });
}

/** Undefined if the user has never had the name, or has it as the key of an account that was never renamed. */
export async function findHeldName(db: Queryable, nameId: UserId, id: UserId): Promise<{ readonly isForgotten: boolean } | undefined> {
  const [found] = await db.query<{ isForgotten: boolean }>({
    name: 'held name',
    text: `select handle is null as "isForgotten" from ${live}.handles where name_id = $1 and user_id = $2`,
    values: [nameId, id],
  });
  return found;
}

/** Whether a renamed account has or had the handle, and has not forgotten it. */
export async function hasHadHandle({ database, namespace }: NameServices, id: UserId, handle: string): Promise<boolean> {
  return (await findHeldName(database, nameIdOf(handle as Handle, namespace), id))?.isForgotten === false;
}

/** Whether the name's latest holder got it after this position. */
export async function isTakenAfter({ database, namespace }: NameServices, handle: Handle, position: Position): Promise<boolean> {
  const text = `select from ${live}.handles where name_id = $1 and place > $2 limit 1`;
  return (await database.query({ text, values: [nameIdOf(handle, namespace), positionParameter(position)] })).length > 0;
}

/** The log positions of the user's latest renames, newest first. */
export async function listRenamePlaces(db: Queryable, id: UserId): Promise<string[]> {
  const rows = await db.query<{ place: string }>({
    text: `select place from ${live}.handle_changes where user_id = $1 and is_rename order by place desc limit ${limits.pageSizeMax}`,
    values: [id],
  });
  return rows.map(({ place }) => place);
}
