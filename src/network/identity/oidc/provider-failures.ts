import { isRecord } from '../../../platform/json.ts';

/** The fields that the errors of `openid-client` may have. */
interface Failure extends Error {
  readonly code?: string;
  /** Only set for a response that came from the provider directly, not through the browser. */
  readonly status?: number;
  readonly response?: Response;
  readonly error?: string;
}

const detailLengthMax = 300;

/** True if the user cannot fix the failure: there is no connection, the response is invalid, or the client secret is wrong. */
export function isOutage(failure: unknown): boolean {
  const { code = '', status, error } = failure as Failure;
  if (status !== undefined) return status === 401 || status >= 500 || error === 'invalid_client' || error === 'unauthorized_client';
  return failure instanceof TypeError || ['OAUTH_TIMEOUT', 'OAUTH_RESPONSE_IS_NOT_CONFORM', 'OAUTH_RESPONSE_IS_NOT_JSON'].includes(code);
}

/** One line for the operator, including the provider's own explanation. */
export async function describeFailure(failure: unknown): Promise<string> {
  return [(failure as Failure).message, ...(await readDetails(failure as Failure))]
    .filter((part): part is string => typeof part === 'string' && part !== '')
    .map((part) => part.slice(0, detailLengthMax).replaceAll(/[\p{C}\s]+/gu, ' '))
    .join(': ');
}

async function readDetails(failure: Failure): Promise<unknown[]> {
  const { cause } = failure;
  if (cause instanceof Error) return [cause.message];
  if (cause instanceof Response) return [`HTTP ${cause.status}`, ...oauthErrorIn(await readBody(cause))];
  // With a WWW-Authenticate header, the library reports its challenges and leaves the body unread.
  if (Array.isArray(cause)) return oauthErrorIn((await readBody(failure.response)) ?? (cause as { parameters: unknown }[])[0]?.parameters);
  if (isRecord(cause) && cause['attribute'] === 'issuer' && isRecord(cause['body']))
    return [`STARLING_OIDC has ${JSON.stringify(cause['expected'])}, but the provider reports ${JSON.stringify(cause['body']['issuer'])}`];
  return oauthErrorIn(failure);
}

function oauthErrorIn(body: unknown): unknown[] {
  return isRecord(body) ? [body['error'], body['error_description']] : [];
}

async function readBody(response: Response | undefined): Promise<unknown> {
  return response?.json().catch(() => undefined);
}
