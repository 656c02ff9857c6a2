import { StarlingError, fromGraphqlErrors, type GraphqlError } from './error.ts';

export const networkError = (url: string, cause: unknown): StarlingError =>
  new StarlingError('NETWORK_ERROR', `The connection to ${url} failed. Check that Starling is running and allows your origin.`, { cause });

interface Body {
  readonly errors?: readonly GraphqlError[];
  /** Routes other than GraphQL report errors in this form. */
  readonly error?: { readonly code?: unknown; readonly message: string };
}

/**
 * Returns a JSON response that has the property `expected`.
 * @throws {StarlingError} for any other response.
 */
export async function fetchJson<T>(url: string, init: RequestInit, expected: keyof T): Promise<T> {
  let response: Response | undefined;
  let body: (T & Body) | undefined;
  try {
    response = await fetch(url, init);
    body = JSON.parse(await response.text()) as T & Body;
  } catch (cause) {
    if (!response || !(cause instanceof SyntaxError)) throw networkError(url, cause);
  }
  if (body?.[expected] !== undefined) return body;
  if (body?.errors?.[0]?.extensions) throw fromGraphqlErrors(body.errors);
  const retryAfterMs = Number(response.headers.get('retry-after')) * 1_000 || undefined;
  const { code, message = '' } = body?.error ?? {};
  const { status } = response;
  if (typeof code === 'string') throw fromGraphqlErrors([{ message, extensions: { retryAfterMs, ...body!.error, code } }]);
  // The response comes from a proxy, or from another program.
  const fallback = status === 429 ? 'RATE_LIMITED' : status >= 500 ? 'NETWORK_ERROR' : 'UNEXPECTED_RESPONSE';
  throw new StarlingError(fallback, `The response from ${url} (status ${status}) is not from Starling's API.`, { retryAfterMs });
}
