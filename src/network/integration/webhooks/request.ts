import { createHmac } from 'node:crypto';
import { STATUS_CODES, request as requestPlain, type IncomingMessage, type OutgoingHttpHeaders } from 'node:http';
import { request as requestSecure } from 'node:https';
import type { WebhookSettings } from '../../../config/addresses/webhook.ts';
import { limits } from '../../../config/limits.ts';
import type { Clock } from '../../../platform/clock.ts';
import { responseHeaderBytesMax } from '../../../platform/http/guarded-client.ts';
import { parseRetryAfter } from '../../instance/delivery/retry-after.ts';
import type { Batch } from './batch.ts';

export interface Attempt {
  /** The HTTP status, or why there was none. */
  readonly outcome: number | 'timeout' | 'network-error';
  /** Undefined if the receiver accepted the batch. */
  readonly failure?: Failure;
}

export interface Failure {
  /** Never quotes the response: error pages often repeat the URL, the headers or the body of the request. */
  readonly reason: string;
  readonly retryAfterMs?: number;
}

/** Sends one signed request. */
export function postBatch({ url, keys }: WebhookSettings, batch: Batch, clock: Clock, signal: AbortSignal): Promise<Attempt> {
  const headers = { 'content-type': 'application/json', 'user-agent': 'Starling', ...signatureHeaders(keys, batch, clock.now()) };
  return new Promise((resolve) => {
    // Unlike `fetch`, this sends the URL's credentials as basic authentication, and allows every port.
    const request = (url.startsWith('https:') ? requestSecure : requestPlain)(url, {
      method: 'POST',
      headers,
      signal,
      maxHeaderSize: responseHeaderBytesMax,
    });
    const cancelTimeout = clock.after(limits.webhookTimeoutMs, () => {
      resolve({ outcome: 'timeout', failure: { reason: `the receiver did not respond within ${limits.webhookTimeoutMs / 1_000} s` } });
      request.destroy();
    });
    const fail = (cause: string): void => resolve({ outcome: 'network-error', failure: { reason: `the request failed: ${cause}` } });
    request.on('response', (response) => {
      resolve(toAttempt(response, clock.now()));
      // The body could be endless, so the connection is reused only if the body arrived with the headers.
      setImmediate(() => (response.complete ? response.resume() : request.destroy()));
    });
    // If a host has several IP addresses and all of them fail, the error has a code but no message.
    request.on('error', ({ message, code }: NodeJS.ErrnoException) => fail(message || String(code)));
    request.on('close', () => {
      cancelTimeout();
      fail('the connection closed without a response');
    });
    request.end(batch.body);
  });
}

/** Implements the symmetric scheme of https://www.standardwebhooks.com. */
function signatureHeaders(keys: readonly string[], { id, body }: Batch, now: number): OutgoingHttpHeaders {
  const timestamp = Math.floor(now / 1_000);
  const sign = (key: string): string =>
    createHmac('sha256', Buffer.from(key, 'base64')).update(`${id}.${timestamp}.`).update(body).digest('base64');
  return { 'webhook-id': id, 'webhook-timestamp': timestamp, 'webhook-signature': keys.map((key) => `v1,${sign(key)}`).join(' ') };
}

function toAttempt({ statusCode: status = 0, headers }: IncomingMessage, now: number): Attempt {
  if (status >= 200 && status < 300) return { outcome: status };
  const reason = `the receiver returned ${status} ${STATUS_CODES[status] ?? '(unknown status)'}${adviceFor(status)}`;
  const requestedMs = status === 410 ? Infinity : parseRetryAfter(headers['retry-after'], now);
  return { outcome: status, failure: { reason, retryAfterMs: Math.min(requestedMs, limits.webhookRetryAfterMsMax) } };
}

function adviceFor(status: number): string {
  if (status >= 300 && status < 400) return '; redirects are not followed, so set STARLING_WEBHOOK_URL to the final URL';
  if (status === 400 || status === 401 || status === 403) return '; check its secret, its clock, and that it verifies the raw body';
  if (status === 404 || status === 405) return '; check the path in STARLING_WEBHOOK_URL';
  if (status === 410) return '; change or remove STARLING_WEBHOOK_URL';
  return status === 413 ? ' for a single event; raise its limit on request bodies' : '';
}
