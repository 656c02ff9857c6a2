import type { GuardedResponse } from '../../../../platform/http/guarded-client.ts';
import { parseRecord } from '../../../../platform/json.ts';
import { parseRetryAfter } from '../../../instance/delivery/retry-after.ts';
import { FetchFailed } from '../../protocol/fetch-failed.ts';
import type { SignatureScheme } from '../../protocol/signatures/sign.ts';
import type { FederatingServices } from '../../server/services.ts';
import { cleanLine } from '../../protocol/vocabulary/text.ts';
import type { Pending, LeasedHost, Pause } from './queue.ts';
import type { Prepared } from './writer.ts';
import type { Delivery } from '../../protocol/client.ts';

export type Outcome =
  | { readonly type: 'delivered' | 'skipped' }
  /** A followers-only post waits for the end of a follow. */
  | { readonly type: 'held'; readonly status?: undefined; readonly retryAfterMs?: undefined }
  /** `rejected` is final, `retry` concerns this activity, and `unavailable` may concern the whole host. */
  | {
      readonly type: 'rejected' | 'retry' | 'unavailable';
      readonly reason: string;
      readonly status?: number;
      readonly retryAfterMs?: number;
    };

const [second, minute, hour] = [1_000, 60_000, 3_600_000];
const day = 24 * hour;
const delaysMs = [2 * second, 5 * second, 15 * second, minute, 5 * minute, 30 * minute, 2 * hour, 6 * hour, 12 * hour];
/** After this many attempts, news that keeps failing on a working server counts as refused. */
const attemptsMax = 8;
/** Only retractions and state live to be refused this often, usually by a server that blocks this one. They are then tried once a week. */
const dailyAttemptsMax = 16;

function retryDelayMs(failures: number, retryAfterMs = 0): number {
  return Math.min(Math.max(delaysMs[failures] ?? day, retryAfterMs), day);
}

export function activityDelayMs({ attempts, endsFollow }: Pending, retryAfterMs?: number): number {
  return attempts < dailyAttemptsMax || endsFollow ? retryDelayMs(attempts, retryAfterMs) : 7 * day;
}

/**
 * A new activity ends the pause early, because it may succeed where the others have failed. Such attempts must not hasten the backoff, so the
 * pause also depends on how long the host has been failing.
 */
export function pauseAfter(
  { failures, failingMs }: Pick<LeasedHost, 'failures' | 'failingMs'>,
  failedActivities: number,
  retryAfterMs = 0,
): Pause {
  const askedMs = Math.min(retryAfterMs, day);
  const ms = Math.max(Math.min(retryDelayMs(failures), 5 * (failingMs ?? Infinity)), retryDelayMs(0), askedMs);
  return failedActivities > 1 || askedMs > 0 ? { ms, forAllMs: Math.max(ms / 16, askedMs) } : { ms };
}

export async function attemptDelivery(
  { federation, clock }: FederatingServices,
  pending: Pending,
  prepared: Prepared & Pick<Delivery, 'more'>,
  signal: AbortSignal,
): Promise<Outcome> {
  const send = (scheme: SignatureScheme): Promise<GuardedResponse> =>
    federation.client.deliver({ ...prepared, inbox: pending.inbox, scheme, signal });
  try {
    const first = await send('cavage');
    // The order matters: some servers acknowledge RFC 9421 and discard the activity later.
    if (first.status < 300 || ([400, 401].includes(first.status) && (await send('rfc9421')).status < 300)) return { type: 'delivered' };
    const retryAfterMs = parseRetryAfter(first.headers['retry-after'], clock.now());
    return { type: classify(first.status, pending, prepared), reason: describe(first), status: first.status, retryAfterMs };
  } catch (error) {
    if (!(error instanceof FetchFailed)) throw error;
    // The rules that forbid a request can change.
    const ifForbidden = pending.isLasting ? 'retry' : 'rejected';
    return { type: error.kind === 'refused' ? ifForbidden : 'unavailable', reason: error.message };
  }
}

/**
 * An activity that has been postponed before is taken for the cause of its failure. It is given up only while the host accepts others, so that an
 * outage loses nothing, and only if it is news.
 */
export function narrowFailure(outcome: Outcome, { attempts, isLasting }: Pending, host: LeasedHost): Outcome {
  if (outcome.type !== 'unavailable' || attempts === 0) return outcome;
  return { ...outcome, type: attempts >= attemptsMax && host.isWorking && !isLasting ? 'rejected' : 'retry' };
}

function classify(status: number, { attempts, isLasting }: Pending, { ifRefused }: Prepared): 'rejected' | 'retry' | 'unavailable' {
  if (status > 501 || status === 408) return 'unavailable';
  if (status === 429) return 'retry';
  if (ifRefused === 'drop') return 'rejected';
  // A server responds with 401 while it cannot fetch our key.
  if (status === 401 || status === 500) return 'retry';
  if (status === 410 || ifRefused === 'give-up') return 'rejected';
  // Status 403 lasts while the server blocks this one, and 404 while it does not federate, or while it restarts behind some proxies.
  if (status === 404 && (!isLasting || ifRefused === 'insist-if-found')) return attempts < 4 ? 'retry' : 'rejected';
  return ifRefused !== undefined || (isLasting && (status === 403 || status === 404)) ? 'retry' : 'rejected';
}

function describe({ status, headers, body }: GuardedResponse): string {
  const text = headers['content-type']?.includes('html') ? '' : body.toString();
  const explanation = cleanLine(parseRecord(text)?.['error'] ?? text, 160);
  return `status ${status}${explanation && `: ${explanation}`}`;
}
