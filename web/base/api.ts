import type { GraphqlError } from '../../client/src/error.ts';
import { apiUrl } from './urls.ts';
import { isMembersOnly, site } from './site.ts';
import { storedSignal } from './storage.ts';
import { loadAllTexts, t, translateServerMessage } from './texts.ts';
import type { Operation, NoVariables } from './operation.ts';
import type { ServerMessage } from '../../src/i18n/server-message.ts';

/** The session token, or null when logged out. */
export const token = storedSignal<string | null>('token', null);

export const authHeaders = (sessionToken: string | null): Record<string, string> =>
  sessionToken === null ? {} : { authorization: `Bearer ${sessionToken}` };

/** Clears a token that the server rejected, unless it has been replaced in the meantime. */
export function clearRejectedToken(rejectedToken: string | null): void {
  if (token.peek() === rejectedToken) token.value = null;
}

/** A failed request. `code` is `extensions.code`, or OFFLINE if there was no response. */
export class ApiError extends Error {
  override readonly name = 'ApiError';
  readonly code: string;
  readonly messageId: ServerMessage['messageId'];
  readonly retryAfterMs: number | undefined;
  /** What the server sent. Unlike `message`, it may be meant for developers. */
  readonly reason: ServerMessage;

  constructor(reason: string | ServerMessage, code: string, retryAfterMs?: number) {
    const message = typeof reason === 'string' ? { message: reason } : reason;
    super(typeof reason === 'string' ? reason : messageForMembers(reason, code));
    this.reason = message;
    this.messageId = message.messageId;
    this.code = code;
    this.retryAfterMs = retryAfterMs;
  }

  /** Whether a retry may succeed. A mutation must be retried with the same `commandId`. */
  get isTransient(): boolean {
    // A broken extension can fail indefinitely, so the author must see the message.
    if (this.messageId === 'error.postCheckFailed' || this.messageId === 'error.extensionMissing') return false;
    return ['OFFLINE', 'TIMEOUT', 'OVERLOADED', 'NOT_CAUGHT_UP', 'UPGRADING'].includes(this.code);
  }
}

/** The name of the API's argument that a message is about. */
export const argumentOf = ({ messageParameters }: ServerMessage): string | undefined =>
  messageParameters?.find(({ name }) => name === 'field')?.value;

function messageForMembers(reason: ServerMessage, code: string): string {
  if (reason.messageId === 'error.requestTooLarge') return t('form.tooLong');
  return isForDevelopers(reason, code) ? t('form.invalid') : translateServerMessage(reason);
}

const isForDevelopers = (reason: ServerMessage, code: string): boolean =>
  code === 'BAD_USER_INPUT' && (!reason.messageId || argumentOf(reason) !== undefined);

interface GraphqlResponse<T> {
  readonly data?: T | null;
  readonly errors?: readonly GraphqlError[];
}

/**
 * Sends a query or mutation, and returns its data.
 * @throws {ApiError}
 */
export function execute<T>(query: Operation<T, NoVariables>): Promise<T>;
export function execute<T, Variables>(query: Operation<T, Variables>, variables: NoInfer<Variables>, signal?: AbortSignal): Promise<T>;
export async function execute<T>(query: string, variables: unknown = {}, signal?: AbortSignal): Promise<T> {
  const requestToken = token.peek();
  const headers = { ...authHeaders(requestToken), 'content-type': 'application/json', accept: 'application/graphql-response+json' };
  const { data, errors } = await send<T>({ method: 'POST', headers, body: JSON.stringify({ query, variables }), signal: signal ?? null });
  // Error messages need their translations, and a mutation's data may contain user errors.
  if (errors || query.startsWith('mutation')) await loadAllTexts();
  if (errors?.[0] || !data) {
    const error = toApiError(errors?.[0]);
    if (error.code === 'UNAUTHENTICATED') clearRejectedToken(requestToken);
    throw error;
  }
  return data;
}

export function toApiError(error?: GraphqlError): ApiError {
  // While a cluster is upgraded, a gateway may be older than this page.
  if (error?.message.startsWith('Cannot query field')) return new ApiError(t('connection.upgrading', { site: site.name }), 'UPGRADING');
  // The setting may have changed since the page was loaded.
  if (error?.extensions?.['messageId'] === 'error.membersOnly') isMembersOnly.value = true;
  const { code = 'INTERNAL', retryAfterMs } = error?.extensions ?? {};
  return new ApiError(error ? { ...error.extensions, message: error.message } : t('connection.noResponse'), code, retryAfterMs);
}

export const unreachableError = (): ApiError => new ApiError(t('connection.unreachable', { site: site.name }), 'OFFLINE');

async function send<T>(request: RequestInit): Promise<GraphqlResponse<T>> {
  try {
    const response = await fetch(apiUrl, request);
    return (await response.json()) as GraphqlResponse<T>;
  } catch (cause) {
    if (request.signal?.aborted) throw cause;
    // There is no connection, or a proxy returned its own error page.
    throw unreachableError();
  }
}
