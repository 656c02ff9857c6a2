import type { ClientContext } from './context.ts';
import type { AuthHeaders } from './credentials.ts';
import { hasCode, isTemporary, type StarlingError } from './error.ts';
import { defaultRetries, defaultTimeoutMs, retryDelayMsMax, retryDelayMsMin } from './limits.ts';
import { sleep, withTimeout } from './signals.ts';
import type { RequestOptions } from './types.ts';

/** Exponential backoff with jitter, so that clients do not all return at once. It is never shorter than the server asked for. */
export function retryDelayMs(error: unknown, failures: number): number {
  const backoffMs = Math.min(retryDelayMsMin * 2 ** failures, retryDelayMsMax) * (0.5 + Math.random() / 2);
  return Math.max(backoffMs, (error as StarlingError).retryAfterMs ?? 0);
}

/** Repeats `attempt` after temporary failures, and once with a new token if the token is rejected. */
export async function withRetries<T>(
  context: ClientContext,
  options: RequestOptions,
  attempt: (headers: AuthHeaders, signal: AbortSignal) => Promise<T>,
  isRepeatable: (error: unknown) => boolean = () => true,
): Promise<T> {
  const { timeoutMs = context.timeoutMs ?? defaultTimeoutMs, retries = context.retries ?? defaultRetries } = options;
  const { credentials } = context;
  const signals = [options.signal, ...context.closed];
  const deadline = performance.now() + timeoutMs;
  const remainingMs = () => deadline - performance.now();
  let hasRefreshed = false;
  for (let failures = 0; ;) {
    let headers: AuthHeaders = {};
    try {
      // A connection can die silently, so the first attempt leaves time for a second.
      const attemptMs = remainingMs() / (failures === 0 && retries > 0 ? 2 : 1);
      return await withTimeout(attemptMs, signals, async (signal) => attempt((headers = await credentials.get()), signal));
    } catch (error) {
      if (!isRepeatable(error)) throw error;
      if (hasCode(error, 'UNAUTHENTICATED') && credentials.invalidate && !hasRefreshed) {
        hasRefreshed = true;
        credentials.invalidate(headers);
        continue;
      }
      if (!isTemporary(error) || failures >= retries) throw error;
      const delayMs = retryDelayMs(error, failures++);
      if (delayMs > Math.min(retryDelayMsMax, remainingMs())) throw error;
      await sleep(delayMs, signals);
    }
  }
}
