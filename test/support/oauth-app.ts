import { gql } from './graphql-client.ts';

export const allowing = 'mutation ($query: String!) { allowApp(input: { query: $query }) { code url userErrors { code } } }';

/** `line`: such as `POST /api/v1/apps`. */
export async function askAsApp(url: string, line: string, token?: string, body?: object) {
  const [method, path] = line.split(' ') as [string, string];
  const headers = { 'content-type': 'application/json', ...(token && { authorization: `Bearer ${token}` }) };
  const answer = await fetch(`${url}${path}`, { method, headers, body: body ? JSON.stringify(body) : null });
  return { status: answer.status, body: JSON.parse(await answer.text()) };
}

/** An app that goes through OAuth without a browser. `session`: a token of the site. */
export async function newApp(url: string, scope = 'read write follow push', redirect_uri = 'icecubesapp://') {
  const { body } = await askAsApp(url, 'POST /api/v1/apps', '', { client_name: 'Perch', redirect_uris: redirect_uri, scopes: scope });
  const pair = { client_id: body.client_id as string, client_secret: body.client_secret as string };
  const query = (more = {}) =>
    new URLSearchParams({ response_type: 'code', client_id: pair.client_id, redirect_uri, scope, ...more }).toString();
  const allow = async (session: string, more = {}) => (await gql(url, allowing, { query: query(more) }, session)).allowApp;
  const redeem = (more: object, at = url) =>
    askAsApp(at, 'POST /oauth/token', '', { grant_type: 'authorization_code', ...pair, redirect_uri, ...more });
  return {
    pair,
    query,
    allow,
    redeem,
    logIn: async (session: string): Promise<string> => (await redeem({ code: (await allow(session)).code })).body.access_token,
    revoke: (token: string) => askAsApp(url, 'POST /oauth/revoke', '', { ...pair, token }),
  };
}
