import { createPrivateKey, hash, type webcrypto } from 'node:crypto';
import { createAuthenticator } from '../support/authenticator.ts';
import { gql, type GraphqlResponse } from '../support/graphql-client.ts';
import type { TestProvider } from '../support/identity-provider.ts';
import { rewriteQuery } from './changes.mjs';

/** `place`: the log keeps its id, which a restore changes. `day`: an email link is still valid by PostgreSQL's clock, which tests cannot set. */
export type Need = 'database' | 'session' | 'place' | 'provider' | 'day';

/** A recorded request and its response. It has one of `query`, `request` and `flow`. */
export interface Step {
  readonly name: string;
  /** A key of `Recording.tokens`. In `key 42`, the server key acts for the user with that external id. */
  readonly as?: string;
  readonly query?: string;
  readonly request?: string;
  readonly flow?: 'passkey' | 'provider' | 'pictures' | 'appToken' | 'document' | 'events';
  readonly variables?: object;
  /** It changes data, so it runs after all reads. */
  readonly once?: true;
  /** It reads what the steps with `once` have changed. */
  readonly afterwards?: true;
  needs?: readonly Need[];
  // oxlint-disable-next-line typescript/no-explicit-any -- each request has its own shape of response
  answer?: any;
  readonly error?: string;
}

export interface Recording {
  readonly made: string;
  /** The identity provider's port, which is part of the stored identities. A set without one has no such identities. */
  readonly outsidePort?: number;
  readonly flags: readonly string[];
  readonly passwords: Readonly<Record<string, string>>;
  readonly tokens: Readonly<Record<string, string>>;
  readonly queries: Readonly<Record<string, string>>;
  readonly commands: readonly { readonly args: readonly string[]; readonly needs?: readonly Need[]; answer: object }[];
  readonly steps: readonly Step[];
}

interface Target extends Pick<Recording, 'tokens' | 'queries'> {
  readonly url: string;
  readonly provider: TestProvider;
}

interface StoredPasskey {
  readonly id: string;
  readonly userHandle: string;
  readonly origin: string;
  readonly jwk: webcrypto.JsonWebKey;
}

export type Outcome = { readonly answer: unknown } | { readonly error: string | undefined };

/** Repeats a step, and returns the outcome in the form in which it was recorded. */
export async function repeatStep({ as, query, request, flow, variables }: Step, target: Target): Promise<Outcome> {
  const [who, externalId] = as?.split(' ') ?? [];
  const token = who && (target.tokens[who] ?? who);
  if (flow) return { answer: await flows[flow](target, variables as never, token) };
  if (request) return { answer: await send(target.url, rewriteQuery(request), variables, token, externalId) };
  const { body } = await send(target.url, 'POST /graphql', { query: rewriteQuery(target.queries[query!]!), variables }, token, externalId);
  const { data, errors } = body as Partial<GraphqlResponse<unknown>>;
  return errors?.[0] ? { error: errors[0].extensions?.code } : { answer: data };
}

const flows = {
  async passkey({ url }: Target, { id, userHandle, origin, jwk }: StoredPasskey) {
    const authenticator = createAuthenticator(createPrivateKey({ key: jwk, format: 'jwk' }), Buffer.from(id, 'base64url'), userHandle);
    const { options } = (await gql(url, 'mutation { beginPasskeyLogin { options } }')).beginPasskeyLogin;
    return logIn(url, 'loginByPasskey', 'PasskeyInput', { credential: authenticator.get(options, { origin }) });
  },
  async provider({ url, provider }: Target, { sub }: { sub: string }) {
    const { url: start, ticket } = (await gql(url, 'mutation { beginProviderLogin { url ticket } }')).beginProviderLogin;
    return logIn(url, 'loginByProvider', 'ProviderAnswerInput', { ticket, answer: await provider.visit(start, sub) });
  },
  async pictures({ url }: Target, { query }: { query: string }, token?: string) {
    const response = JSON.stringify(await gql(url, query, {}, token));
    return Promise.all([...response.matchAll(/\/media\/[^"]+/g)].map(([path]) => send(url, `GET ${path}`)));
  },
  appToken: ({ url }: Target, app: object) => send(url, 'POST /oauth/token', { ...app, grant_type: 'client_credentials' }),
  async document({ url }: Target, { path }: { path: string }) {
    return (await fetch(url + path, { headers: { accept: 'application/activity+json' } })).json();
  },
  async events({ url }: Target, { first }: { first: number }, token?: string) {
    const response = await fetch(`${url}/events?limit=${first}`, { headers: { authorization: `Bearer ${token}` } });
    return ((await response.json()) as { events: unknown }).events;
  },
};

async function logIn(url: string, mutation: string, inputType: string, input: object): Promise<unknown> {
  const document = `mutation ($input: ${inputType}!) { ${mutation}(input: $input) { user { handle } userErrors { code } } }`;
  return (await gql(url, document, { input }))[mutation];
}

async function send(url: string, request: string, body?: object, token?: string, externalId?: string) {
  const [method, path] = request.split(' ') as [string, string];
  const headers = {
    ...(token && { authorization: `Bearer ${token}` }),
    ...(externalId && { 'starling-user': externalId }),
    ...(body && { 'content-type': 'application/json' }),
  };
  const response = await fetch(url + path, { method, headers, redirect: 'manual', ...(body && { body: JSON.stringify(body) }) });
  const { status } = response;
  const type = response.headers.get('content-type')?.split(';')[0] ?? '';
  if (type.endsWith('json')) return { status, body: await response.json() };
  return { status, type, sha256: hash('sha256', Buffer.from(await response.arrayBuffer())) };
}
