import type { AccountKey, Handle } from '../../platform/handle.ts';
import { normalizeHandle } from '../../text/handles.ts';
import { parsePostId } from './values/post-id.ts';
import { nameIdOf, type UserId, parseUserId } from '../../events/ids.ts';
import type { PostRow } from './rows/post-row.ts';
import type { Context, NetworkServices } from './context.ts';
import { loadOrWait, waitForLogTail } from './read-your-writes.ts';
import { normalizeAddress, isRemoteHandle } from '../../text/addresses.ts';
import { live } from './sql/live-schema.ts';
import { readAddressHolder, readHolder, resolveHandle, resolveShownHandle } from './handle-holders.ts';

/** Parses a local handle leniently, in the forms that users type or paste. */
export function parseHandleInput(input: string): Handle | undefined {
  return normalizeHandle(input) as Handle | undefined;
}

/** Also accepts `name@host`. Never use it to log in or to sign up. */
export function parseAccountInput(input: string, publicUrl?: string): Handle | undefined {
  const handle = (normalizeHandle(input) ?? normalizeAddress(input)) as Handle | undefined;
  const name = nameInOwnAddress(handle, publicUrl);
  return name === undefined ? handle : parseHandleInput(name);
}

function nameInOwnAddress(handle: Handle | undefined, publicUrl: string | undefined): string | undefined {
  const [name, host] = handle?.split('@') ?? [];
  return host && publicUrl && host === new URL(publicUrl).host ? name : undefined;
}

// These three return the id of the account that an id, a handle or a `name@host` names. The account may not exist. No handle looks like an id.

export function resolveUserId(input: string, context: Context): Promise<UserId | undefined> {
  return resolveInput(input, context.services, (handle) => resolveHandle(handle, context));
}

/** Uses the hydration cache if it is attached, so it is meant for display. */
export function resolveShownUserId(input: string, context: Context): Promise<UserId | undefined> {
  return resolveInput(input, context.services, (handle) => resolveShownHandle(handle, context));
}

/** For a caller without a request. It does not wait for the read model. */
export function readUserId(input: string, services: LookupServices): Promise<UserId | undefined> {
  return resolveInput(input, services, (handle) => readHolder(services.database, nameIdOf(handle, services.namespace)));
}

type LookupServices = Pick<NetworkServices, 'database' | 'namespace' | 'publicUrl'>;

async function resolveInput(
  input: string,
  { database, namespace, publicUrl }: LookupServices,
  resolve: (handle: Handle) => Promise<UserId | undefined>,
): Promise<UserId | undefined> {
  const handle = parseAccountInput(input);
  const name = nameInOwnAddress(handle, publicUrl);
  if (name === undefined) return handle ? resolve(handle) : parseUserId(input);
  const local = parseHandleInput(name);
  return local ? readAddressHolder(database, nameIdOf(local, namespace)) : parseUserId(name);
}

/** The name that leads to the holder of this site's address `NAME@HOST`. That is `name` itself, unless it has passed to another account. */
export async function findNameOfAddress(name: string, context: Context): Promise<string | undefined> {
  const { services, loaders } = context;
  const handle = parseHandleInput(name);
  if (handle === undefined) return name;
  const [id, holderId] = await Promise.all([
    readAddressHolder(services.database, nameIdOf(handle, services.namespace)),
    resolveHandle(handle, context),
  ]);
  return id === holderId ? name : id && (await loaders.users.load(id))?.handle;
}

/** Resolves each input, and leaves out those that name nobody. */
export async function resolveUserIds(inputs: readonly string[], context: Context): Promise<UserId[]> {
  return (await Promise.all(inputs.map((input) => resolveUserId(input, context)))).filter((id) => id !== undefined);
}

// An actor has no data about other users, so the gateway looks up a command's target before sending the command.

/** Returns undefined if no active account has the handle or id. */
export async function findUserId(input: string, context: Context): Promise<UserId | undefined> {
  const userId = await resolveUserId(input, context);
  return userId && (await loadOrWait(context, context.loaders.users, userId))?.id;
}

/** Returns the keys of those users who have ever had an account here, in the same order. It includes suspended and deleted users. */
export async function findRegistered(services: NetworkServices, ids: readonly UserId[]): Promise<AccountKey[]> {
  if (ids.length === 0) return [];
  const find = () =>
    services.database.query<{ key: AccountKey }>({
      name: 'registered keys',
      text: `select user_key as key from unnest($1::uuid[]) with ordinality as wanted (id, number) join ${live}.users using (id) order by number`,
      values: [ids],
    });
  const rows = await find();
  return (rows.length < ids.length ? await waitForLogTail(services).then(find) : rows).map(({ key }) => key);
}

/** Like `findUserId`, but also looks for an unknown `name@host` on its server. */
export async function findOrFetchUserId(input: string, context: Context): Promise<UserId | undefined> {
  const { fediverse, publicUrl } = context.services;
  const handle = fediverse && parseAccountInput(input, publicUrl);
  return handle && isRemoteHandle(handle) ? (await fediverse.findAccount(context, handle))?.id : findUserId(input, context);
}

/** Returns undefined if the post does not exist or the viewer may not see it. */
export async function findPost(id: string, context: Context): Promise<PostRow | undefined> {
  const postId = parsePostId(id);
  return (postId && (await loadOrWait(context, context.loaders.posts, postId))) ?? undefined;
}
