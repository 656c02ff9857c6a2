import { parseUserId } from '../../events/ids.ts';
import { apiError } from '../../gateway/errors.ts';
import { readHandle } from '../../network/model/lookups.ts';
import { RestError } from './endpoint.ts';
import type { Call, GraphqlData } from './endpoint.ts';

/** Fields of a user, found by id or handle. @throws {Refusal} when there is none. */
export async function findUser(call: Call, idOrHandle: string, fields: string, variables: object = {}): Promise<GraphqlData> {
  const declared = Object.keys(variables).map((name) => `, $${name}: ${name === 'first' ? 'Int' : 'String'}`);
  const found = parseUserId(idOrHandle)
    ? `query ($user: ID!${declared.join('')}) { user: node(id: $user) { ... on User { ${fields} } } }`
    : `query ($user: String!${declared.join('')}) { user(handle: $user) { ${fields} } }`;
  const { user } = await call.graphql(found, { user: idOrHandle, ...variables });
  // A node of another type has none of the fields.
  if (user === null || Object.keys(user as object).length === 0) throw new RestError(404, 'user-not-found', 'There is no such user.');
  return user as GraphqlData;
}

/** The id and handle of a user who may be suspended. The mutation decides whether it applies to such a user. @throws {Refusal} */
export async function findAccount(call: Call, idOrHandle: string): Promise<GraphqlData> {
  const query = 'query ($user: String!) { account: suspendedAccount(idOrHandle: $user) { id handle } }';
  const { account } = await call.graphql(query, { user: idOrHandle });
  return (account as GraphqlData | null) ?? findUser(call, idOrHandle, 'id handle');
}

/** For what works for oneself alone. @throws {Refusal} when somebody else is named. */
export async function ownHandle(call: Call, idOrHandle: string): Promise<string> {
  const { viewer } = await call.graphql('{ viewer { id handle } }', {});
  if (viewer === null) throw apiError('UNAUTHENTICATED');
  if (idOrHandle !== viewer.id && readHandle(idOrHandle) !== viewer.handle)
    throw new RestError(403, 'FORBIDDEN', `This works for yourself alone, and you are signed in as ${viewer.handle}.`);
  return viewer.handle as string;
}
