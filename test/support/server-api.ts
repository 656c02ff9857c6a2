import { gql, type AnyData, type GraphqlResponse } from './graphql-client.ts';

/** Pass it as the setting `serverKeys`, and use it in place of a token. */
export const serverKey = 'a-server-key-that-is-only-for-tests';

export const actingHeaders = (externalId: string) => ({
  authorization: `Bearer ${serverKey}`,
  'starling-user': encodeURIComponent(externalId),
});

/** Runs an operation with the server key, as the user with an external id. */
export async function gqlAs(url: string, externalId: string, query: string, variables?: object): Promise<GraphqlResponse<AnyData>> {
  const headers = { 'content-type': 'application/json', ...actingHeaders(externalId) };
  const response = await fetch(`${url}/graphql`, { method: 'POST', headers, body: JSON.stringify({ query, variables }) });
  return { status: response.status, data: null, errors: [], extensions: {}, ...((await response.json()) as object) };
}

export async function ensureUser(url: string, externalId: string, more: { handle?: string; name?: string } = {}) {
  const document = `mutation ($input: EnsureUserInput!) {
    ensureUser(input: $input) { user { id handle name externalId } created position userErrors { code } } }`;
  return (await gql(url, document, { input: { externalId, ...more } }, serverKey)).ensureUser;
}

export async function createUserToken(url: string, externalId: string, expiresInSeconds?: number) {
  const document = 'mutation ($input: CreateUserTokenInput!) { createUserToken(input: $input) { token expiresAt userErrors { code } } }';
  return (await gql(url, document, { input: { externalId, expiresInSeconds } }, serverKey)).createUserToken;
}
