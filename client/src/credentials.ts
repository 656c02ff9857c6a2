import { StarlingError } from './error.ts';
import { tokenTimeoutMs } from './limits.ts';
import { withTimeout } from './signals.ts';
import type { TokenProvider } from './types.ts';

/** HTTP headers, which are also the connection parameters of a WebSocket. */
export type AuthHeaders = Readonly<Record<string, string>>;

export interface Credentials {
  get(): AuthHeaders | Promise<AuthHeaders>;
  /** Makes the next `get` fetch a new token, unless the rejected one has already been replaced. Fixed credentials lack this method. */
  invalidate?(rejected: AuthHeaders): void;
}

/** `fetch` would quote a malformed secret in its error, which could end up in a log. */
export function bearer(secret: unknown, option: string): AuthHeaders {
  if (typeof secret === 'string' && /^[!-~]+$/.test(secret)) return { authorization: `Bearer ${secret}` };
  throw new TypeError(`"${option}" must be a non-empty ASCII string without spaces or line breaks.`);
}

/** Concurrent requests and the socket share one call of `provider`. */
export function refreshingCredentials(provider: TokenProvider, closed: AbortSignal): Credentials {
  let current: AuthHeaders | undefined;
  let pending: Promise<AuthHeaders> | undefined;

  async function load(): Promise<AuthHeaders> {
    try {
      const token = await withTimeout(tokenTimeoutMs, [closed], async () => provider());
      // A missing token is not cached, because the user may log in later.
      return token === null ? {} : (current = bearer(token, 'token'));
    } catch (cause) {
      throw new StarlingError('TOKEN_UNAVAILABLE', `The "token" function failed: ${String(cause)}`, { cause });
    } finally {
      pending = undefined;
    }
  }

  return {
    get: () => current ?? (pending ??= load()),
    invalidate(rejected) {
      if (current === rejected) current = undefined;
    },
  };
}
