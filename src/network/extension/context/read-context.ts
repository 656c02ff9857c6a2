import DataLoader from 'dataloader';
import type { PostReference, ReadContext, UserReference } from '../../../../bin/extension.d.ts';
import { parseUserId } from '../../../events/ids.ts';
import { apiError } from '../../../gateway/errors.ts';
import { parsePostId } from '../../model/values/post-id.ts';
import type { Guard } from './call.ts';
import { WrongUsage, describeValue } from './failures.ts';
import type { ExtensionRequest } from './request.ts';
import { loadExternalId } from '../../identity/external-users/service/read.ts';

/** The codes of the errors that an extension can throw on purpose. */
export const errorCodes = ['BAD_USER_INPUT', 'UNAUTHENTICATED', 'FORBIDDEN'] as const;

/** Creates the context of one call. `args` are the arguments of the field. Extensions may be untyped, so all input is checked. */
export function createReadContext(request: ExtensionRequest, guard: Guard, args: object = {}): ReadContext {
  const { viewerId, hasServerKey } = request.context;
  return {
    viewerId,
    hasServerKey,
    sql: (text, values = []) => guard(runSql(request, text, values)),
    // `load` usually closes over the arguments, so aliases with different arguments must not share it.
    batch: (name, key, load) => guard(loadInBatch(request, JSON.stringify([name, args]), key, load)),
    post: (id) => guard(loadPost(request, id)),
    user: (id) => guard(loadUser(request, id)),
    externalId: (id) => guard(findExternalId(request, id)),
    error(message, code = 'BAD_USER_INPUT') {
      if (typeof message === 'string' && errorCodes.includes(code)) return apiError(code, message);
      return new WrongUsage(`context.error takes a message, and optionally one of the codes ${errorCodes.join(', ')}`);
    },
  };
}

/** Only this function waits for the tables, so resolvers that do not read them work even while they are unavailable. */
async function runSql<Row>(request: ExtensionRequest, text: string, values: readonly unknown[]): Promise<Row[]> {
  if (typeof text !== 'string' || !Array.isArray(values)) throw new WrongUsage('context.sql takes a string and an array of values');
  const { extensionTables } = request.context.services;
  if (extensionTables === undefined) throw new WrongUsage('context.sql was called, but the extension declares no tables');
  await extensionTables.waitFor(await request.requiredPosition());
  return (await extensionTables.sql(text, values)) as Row[];
}

async function loadInBatch<Key, Value>(
  { context }: ExtensionRequest,
  name: string,
  key: Key,
  load: (keys: readonly Key[]) => ReadonlyMap<Key, Value> | PromiseLike<ReadonlyMap<Key, Value>>,
): Promise<Value | undefined> {
  if (typeof load !== 'function') throw new WrongUsage('context.batch takes a name, a key and a function that loads the keys');
  const loadAll = async (keys: readonly Key[]): Promise<(Value | undefined)[]> => {
    const values = await load([...new Set(keys)]);
    if (!(values instanceof Map)) throw new WrongUsage(`the function of context.batch returned ${describeValue(values)} instead of a Map`);
    return keys.map((each) => values.get(each));
  };
  // Values are not cached, because a later mutation of the same request can change them.
  return context.loaders.once(`extension ${name}`, () => new DataLoader(loadAll, { cache: false })).load(key);
}

async function loadPost(request: ExtensionRequest, id: string | null): Promise<PostReference | null> {
  const postId = parsePostId(checkId(id, 'post'));
  const row = postId && (await request.load(request.context.loaders.posts, postId));
  return row ? request.references.toPost(row) : null;
}

async function loadUser(request: ExtensionRequest, id: string | null): Promise<UserReference | null> {
  const userId = parseUserId(checkId(id, 'user'));
  const row = userId && (await request.load(request.context.loaders.users, userId));
  return row ? request.references.toUser(row) : null;
}

async function findExternalId({ context }: ExtensionRequest, id: string | null): Promise<string | null> {
  const userId = parseUserId(checkId(id, 'externalId'));
  return userId ? loadExternalId(context, userId) : null;
}

/** Undefined usually comes from a misspelled column, which should not look like a deleted post or user. */
function checkId(id: unknown, method: string): string {
  if (id === null || typeof id === 'string') return id ?? '';
  throw new WrongUsage(`context.${method} takes an id or null, but got ${describeValue(id)}`);
}
