import { request, type IncomingMessage } from 'node:http';
import { text as readText } from 'node:stream/consumers';

export interface GraphqlError {
  readonly message: string;
  readonly path?: readonly (string | number)[];
  readonly extensions?: { readonly code?: string } & Readonly<Record<string, unknown>>;
}

export interface GraphqlResponse<Data> {
  readonly status: number;
  readonly data: Data | null;
  readonly errors: readonly GraphqlError[];
  readonly extensions: Readonly<Record<string, unknown>>;
}

// oxlint-disable-next-line typescript/no-explicit-any -- the shape of the response depends on the query
export type AnyData = any;

const admissionAttemptsMax = 20;

/**
 * Sends an operation and returns the whole response, including errors. `url` may omit `/graphql`.
 *
 * Admission control sheds a request that has waited for a second, so whether all requests of a burst get in depends on the machine. A shed
 * request never started, and is sent again as a real client would send it. Every other error is returned.
 */
export async function gqlResponse<Data = AnyData>(
  url: string,
  query: string,
  variables?: object,
  token?: string,
  signal?: AbortSignal,
): Promise<GraphqlResponse<Data>> {
  for (let attempt = 1; ; attempt += 1) {
    const response = await sendOnce<Data>(url, query, variables, token, signal);
    const isShed = response.status === 503 && response.errors[0]?.extensions?.['messageId'] === 'error.overloaded';
    if (!isShed || attempt === admissionAttemptsMax) return response;
  }
}

async function sendOnce<Data>(
  url: string,
  query: string,
  variables?: object,
  token?: string,
  signal?: AbortSignal,
): Promise<GraphqlResponse<Data>> {
  const headers = {
    accept: '*/*',
    'user-agent': 'node',
    'content-type': 'application/json',
    ...(token !== undefined && { authorization: `Bearer ${token}` }),
  };
  // `fetch` would use more CPU to send a request than the server uses to handle it.
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    request(url.endsWith('/graphql') ? url : new URL('/graphql', url), { method: 'POST', headers, signal }, resolve)
      .on('error', reject)
      .end(JSON.stringify({ query, variables }));
  });
  const [status, text] = [response.statusCode!, await readText(response)];
  let body: Partial<GraphqlResponse<Data>>;
  try {
    body = JSON.parse(text) as Partial<GraphqlResponse<Data>>;
  } catch (cause) {
    throw new Error(`not a GraphQL response (HTTP ${status}): ${text.slice(0, 500)}`, { cause });
  }
  return { status, data: body.data ?? null, errors: body.errors ?? [], extensions: body.extensions ?? {} };
}

/**
 * Sends an operation and returns its data.
 * @throws if the response has errors.
 */
export async function gql<Data = AnyData>(url: string, query: string, variables?: object, token?: string): Promise<Data> {
  const response = await gqlResponse<Data>(url, query, variables, token);
  if (response.errors.length > 0 || response.data === null) {
    throw new Error(
      `GraphQL (HTTP ${response.status}): ${response.errors.map((error) => `${error.extensions?.code ?? '?'} ${error.message}`).join('; ') || 'no data'}`,
    );
  }
  return response.data;
}

/** Registers a user, and returns the token and the log position of the registration. */
export async function register(
  url: string,
  handle: string,
  password = 'correct horse battery',
): Promise<{ token: string; userId: string; position: string }> {
  const document = 'mutation($input: RegisterInput!) { register(input: $input) { token user { id } position userErrors { code } } }';
  const { register: payload } = await gql(url, document, { input: { handle, password, invitation: siteInvitations.get(url) } });
  if (payload.userErrors.length > 0) throw new Error(`${handle}: ${payload.userErrors[0].code}`);
  return { token: payload.token, userId: payload.user.id, position: payload.position };
}

/** The invitation with which `register` signs up on an invitation-only site, by the site's URL. */
export const siteInvitations = new Map<string, string>();
