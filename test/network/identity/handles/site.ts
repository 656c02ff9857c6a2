import { gql, gqlResponse, type AnyData, type GraphqlResponse } from '../../../support/graphql-client.ts';
import { ensureUser, gqlAs } from '../../../support/server-api.ts';

const changeDocument = 'mutation ($input: ChangeHandleInput!) { it: changeHandle(input: $input) { user { handle } userErrors { code } } }';

/** The new handle, or the code of the error. */
const outcomeOf = ({ data, errors }: GraphqlResponse<AnyData>): string =>
  errors[0]?.extensions?.code ?? data.it.userErrors[0]?.code ?? `@${data.it.user?.handle}`;

export async function rename(url: string, token: string | undefined, handle: string, more: object = {}): Promise<string> {
  return outcomeOf(await gqlResponse(url, changeDocument, { input: { handle, ...more } }, token));
}

export async function renameAsProduct(url: string, externalId: string, handle: string, more: object = {}): Promise<string> {
  return outcomeOf(await gqlAs(url, externalId, changeDocument, { input: { handle, ...more } }));
}

/** The id of the account that a name leads to. */
export async function lookUp(url: string, handle: string): Promise<string | undefined> {
  return (await gql(url, 'query ($handle: String!) { user(handle: $handle) { id } }', { handle })).user?.id;
}

/** Creates a product's user, whose external id is also their first handle. */
export const createCustomer = async (url: string, handle: string): Promise<string> => (await ensureUser(url, handle, { handle })).user.id;

/** Returns the new user's id, or the code of the error. */
export async function trySignUp(url: string, handle: string, more: object = {}): Promise<{ id?: string; token?: string; code?: string }> {
  const document = 'mutation ($input: RegisterInput!) { register(input: $input) { token user { id } userErrors { code } } }';
  const { data, errors } = await gqlResponse(url, document, { input: { handle, password: 'correct horse battery', ...more } });
  const { token, user, userErrors = [] } = data?.register ?? {};
  return user ? { id: user.id, token } : { code: errors[0]?.extensions?.code ?? userErrors[0].code };
}
