import { gql } from './graphql-client.ts';
import { schemaViolationsOf } from './mastodon-schema.ts';
import { eventually } from './wait-for.ts';

export const allowAppMutation = 'mutation ($query: String!) { allowApp(input: { query: $query }) { code url userErrors { code } } }';

/**
 * Sends a request such as `POST /api/v1/apps`.
 * @throws if the response does not match the Mastodon schema.
 */
export async function requestAsApp(url: string, line: string, token?: string, body?: object) {
  const [method, path] = line.split(' ') as [string, string];
  const headers = { 'content-type': 'application/json', ...(token && { authorization: `Bearer ${token}` }) };
  const response = await fetch(`${url}${path}`, { method, headers, body: body ? JSON.stringify(body) : null });
  const result = { status: response.status, body: JSON.parse(await response.text()) };
  const violations = schemaViolationsOf(method, path, result.status, result.body);
  if (violations.length > 0) throw new Error(violations.join('; '));
  return result;
}

/** The Mastodon streaming API does not acknowledge subscriptions, so this waits for them to appear in the metrics. */
export async function untilSubscribed(url: string, field: string, count: number): Promise<void> {
  const line = new RegExp(`subscribers\\{[^}]*field="${field}"[^}]*\\} ${count}$`, 'm');
  await eventually(async () => line.test(await (await fetch(`${url}/metrics`)).text()), `${count} subscribe to ${field}`);
}

/** Registers an app that completes OAuth without a browser. `session` is a session token from the website. */
export async function newApp(url: string, scope = 'read write follow push', redirect_uri = 'icecubesapp://') {
  const { body } = await requestAsApp(url, 'POST /api/v1/apps', '', { client_name: 'Perch', redirect_uris: redirect_uri, scopes: scope });
  const pair = { client_id: body.client_id as string, client_secret: body.client_secret as string };
  const query = (more = {}) =>
    new URLSearchParams({ response_type: 'code', client_id: pair.client_id, redirect_uri, scope, ...more }).toString();
  const allow = async (session: string, more = {}) => (await gql(url, allowAppMutation, { query: query(more) }, session)).allowApp;
  const redeem = (more: object, at = url) =>
    requestAsApp(at, 'POST /oauth/token', '', { grant_type: 'authorization_code', ...pair, redirect_uri, ...more });
  return {
    pair,
    query,
    allow,
    redeem,
    logIn: async (session: string): Promise<string> => (await redeem({ code: (await allow(session)).code })).body.access_token,
    revoke: (token: string) => requestAsApp(url, 'POST /oauth/revoke', '', { ...pair, token }),
  };
}
