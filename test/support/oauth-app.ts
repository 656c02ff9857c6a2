import { gql } from './graphql-client.ts';
import { schemaViolationsOf } from './mastodon-schema.ts';
import { eventually } from './wait-for.ts';

export const allowing = 'mutation ($query: String!) { allowApp(input: { query: $query }) { code url userErrors { code } } }';

/** `line`: such as `POST /api/v1/apps`. @throws unless the answer fits the schema of the API. */
export async function askAsApp(url: string, line: string, token?: string, body?: object) {
  const [method, path] = line.split(' ') as [string, string];
  const headers = { 'content-type': 'application/json', ...(token && { authorization: `Bearer ${token}` }) };
  const answer = await fetch(`${url}${path}`, { method, headers, body: body ? JSON.stringify(body) : null });
  const got = { status: answer.status, body: JSON.parse(await answer.text()) };
  const faults = schemaViolationsOf(method, path, got.status, got.body);
  if (faults.length > 0) throw new Error(faults.join('; '));
  return got;
}

/** Streams of apps are not acknowledged, so the metrics have to tell that they have begun. */
export async function untilSubscribed(url: string, field: string, count: number): Promise<void> {
  const line = new RegExp(`subscribers\\{[^}]*field="${field}"[^}]*\\} ${count}$`, 'm');
  await eventually(async () => line.test(await (await fetch(`${url}/metrics`)).text()), `${count} subscribe to ${field}`);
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
