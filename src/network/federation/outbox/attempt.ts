import type { GuardedResponse } from '../../../platform/http/guarded-client.ts';
import { parseRecord } from '../../../platform/json.ts';
import { parseRetryAfter } from '../../instance/delivery/retry-after.ts';
import { FetchFailed } from '../protocol/fetch-failed.ts';
import type { SignatureScheme } from '../protocol/signatures/sign.ts';
import type { FederatingServices } from '../server/services.ts';
import { cleanLine } from '../vocabulary/text.ts';
import type { Pending, LeasedHost, Turn } from './queue.ts';
import type { Prepared } from './writer.ts';

export type Outcome =
  | { readonly type: 'delivered' | 'skipped' }
  /** `rejected` is final, `retry` concerns this activity, and `unavailable` the whole host. */
  | {
      readonly type: 'rejected' | 'retry' | 'unavailable';
      readonly reason: string;
      readonly status?: number;
      readonly retryAfterMs?: number;
    };

const [second, minute, hour] = [1_000, 60_000, 3_600_000];
const delaysMs = [2 * second, 5 * second, 15 * second, minute, 5 * minute, 30 * minute, 2 * hour, 6 * hour, 12 * hour, 24 * hour];
/** An activity that a working server cannot process must not hold up its sender's later ones for more than a few hours. */
const attemptsMax = 8;

export function retryDelayMs(failures: number, retryAfterMs = 0): number {
  return Math.min(Math.max(delaysMs[failures] ?? Infinity, retryAfterMs), delaysMs.at(-1)!);
}

export async function attemptDelivery(
  { federation, clock }: FederatingServices,
  { inbox, attempts }: Pending,
  prepared: Prepared,
  signal: AbortSignal,
): Promise<Outcome> {
  const send = (scheme: SignatureScheme): Promise<GuardedResponse> => federation.client.deliver({ ...prepared, inbox, scheme, signal });
  try {
    const first = await send('cavage');
    // The order matters: some servers acknowledge RFC 9421 and discard the activity later.
    if (first.status < 300 || ([400, 401].includes(first.status) && (await send('rfc9421')).status < 300)) return { type: 'delivered' };
    const retryAfterMs = parseRetryAfter(first.headers['retry-after'], clock.now());
    return { type: classify(first.status, attempts + 1), reason: describe(first), status: first.status, retryAfterMs };
  } catch (error) {
    if (!(error instanceof FetchFailed)) throw error;
    return { type: error.kind === 'refused' ? 'rejected' : 'unavailable', reason: error.message };
  }
}

/**
 * Status 503 can also concern a single activity. That is likely if the host has just accepted another, or was up when this one last failed. Such
 * an activity is given up only while the host accepts others, so that an outage loses nothing.
 */
export function narrowFailure(outcome: Outcome, { attempts }: Pending, host: LeasedHost, turn: Turn): Outcome {
  if (outcome.type !== 'unavailable' || outcome.status === undefined) return outcome;
  if (attempts >= attemptsMax && host.isWorking) return { ...outcome, type: 'rejected' };
  return attempts > 0 || (host.failures > 0 && turn.hasDelivered) ? { ...outcome, type: 'retry' } : outcome;
}

function classify(status: number, attempts: number): 'rejected' | 'retry' | 'unavailable' {
  if (status > 501 || status === 408) return 'unavailable';
  // A server responds with 401 while it cannot fetch our key, and some proxies with 404 while the server restarts.
  return status === 429 || ([401, 500].includes(status) && attempts < attemptsMax) || (status === 404 && attempts < 5)
    ? 'retry'
    : 'rejected';
}

function describe({ status, headers, body }: GuardedResponse): string {
  const text = headers['content-type']?.includes('html') ? '' : body.toString();
  const explanation = cleanLine(parseRecord(text)?.['error'] ?? text, 160);
  return `status ${status}${explanation && `: ${explanation}`}`;
}
