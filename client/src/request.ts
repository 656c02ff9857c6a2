import type { ClientContext } from './context.ts';
import type { AuthHeaders } from './credentials.ts';
import { StarlingError, fromGraphqlErrors, hasCode, isPartial, unsupportedServer, type GraphqlError, type UserError } from './error.ts';
import { fetchJson } from './http.ts';
import { withRetries } from './retry.ts';
import type { RequestOptions } from './types.ts';

// The client knows neither the schema nor the structure of the document. It sends `commandId` and `atLeast` in the request's `extensions`,
// and the server applies them. Once an attempt may have run, later ones are marked with `isRetry`, and the server refuses to run those
// unless the whole operation is idempotent.

/** The response to an operation that was executed. */
interface Executed<Data> {
  readonly data: Data;
  readonly errors?: readonly GraphqlError[];
  readonly extensions?: { readonly isIdempotent?: boolean; readonly position?: string; readonly userErrors?: readonly UserError[] };
}

export function newCommandId(): string {
  // `randomUUID` is available only over HTTPS and on localhost.
  return Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('');
}

export async function request<Data>(
  context: ClientContext,
  query: string,
  variables: unknown,
  options: RequestOptions = {},
): Promise<Data> {
  // A query that contains this word gets an id too, which is harmless.
  const commandId = /\bmutation\b/.test(query) ? newCommandId() : undefined;
  // Copied, so that a retry has the same input even if the caller has changed its variables.
  const operation = JSON.parse(JSON.stringify({ query, variables, operationName: options.operationName })) as object;
  let attemptsThatMayHaveRun = 0;
  let isIdempotent: boolean | undefined;
  const { onPartialData = context.onPartialData } = options;
  /** The error of the last response that had a partial result. */
  let partial: StarlingError | undefined;

  async function attempt(auth: AuthHeaders, signal: AbortSignal): Promise<Data> {
    const atLeast = context.position.current;
    const body = JSON.stringify({ ...operation, extensions: { commandId, atLeast, isRetry: attemptsThatMayHaveRun++ > 0 } });
    const headers = { ...auth, 'content-type': 'application/json', accept: 'application/graphql-response+json' };
    let response: Executed<Data>;
    try {
      response = await fetchJson<Executed<Data>>(context.url, { method: 'POST', headers, body, signal }, 'data');
    } catch (error) {
      if (wasRefused(error as StarlingError)) attemptsThatMayHaveRun -= 1;
      if (!atLeast || !hasCode(error, 'CURSOR_INVALID')) throw error;
      // The log was restored from a backup, so there is no such position to wait for.
      context.position.forget(atLeast);
      return attempt(auth, signal);
    }
    return unwrap(response);
  }

  function unwrap({ data, errors, extensions = {} }: Executed<Data>): Data {
    const { position, userErrors = [] } = extensions;
    ({ isIdempotent } = extensions);
    if (commandId && isIdempotent === undefined) throw unsupportedServer();
    if (position) context.position.advanceTo(position);
    if (errors) {
      const error = fromGraphqlErrors(errors, { data, userErrors });
      if (isPartial(error, commandId !== undefined)) partial = error;
      if (partial !== error || !onPartialData) {
        // Only an idempotent mutation always reports a position when it takes effect.
        if (isIdempotent && !position && !hasCode(error, 'TIMEOUT', 'INTERNAL')) attemptsThatMayHaveRun -= 1;
        throw error;
      }
      onPartialData(error);
    }
    const [rejection] = userErrors;
    if (!rejection) return data;
    if (!position && Object.keys(data as object).length <= userErrors.length) attemptsThatMayHaveRun -= 1;
    throw new StarlingError(rejection.code, rejection.message, { data, userErrors });
  }

  // A field that has timed out would only take as long again.
  const isRepeatable = (error: unknown) => isIdempotent !== false && !(error === partial && hasCode(error, 'TIMEOUT'));

  try {
    return await withRetries(context, options, attempt, isRepeatable);
  } catch (last) {
    // A failed retry must not discard what an earlier attempt returned.
    const error = last instanceof StarlingError && partial && !last.data && last.code !== 'CLOSED' ? partial : last;
    if (!(error instanceof StarlingError && commandId && attemptsThatMayHaveRun > 0)) throw error;
    // Copied, because concurrent requests can fail with the same error object.
    throw Object.assign(new StarlingError(error.code, error.message), error, { mayHaveSucceeded: true });
  }
}

/** Whether the operation certainly did not run. Browsers do not reveal why a connection failed, but Node.js does. */
function wasRefused({ code, errors, cause }: StarlingError): boolean {
  if (errors.length > 0) return code !== 'INTERNAL';
  return code === 'RATE_LIMITED' || (cause as { cause?: { code?: string } } | undefined)?.cause?.code === 'ECONNREFUSED';
}
