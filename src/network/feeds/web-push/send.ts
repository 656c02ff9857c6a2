import { createHmac } from 'node:crypto';
import { LRUCache } from 'lru-cache';
import { generateRequestDetails, getVapidHeaders, type ContentEncoding } from 'web-push';
import type { Clock } from '../../../platform/clock.ts';
import { parseUrl } from '../../../text/parse-url.ts';
import { parseRetryAfter } from '../../instance/delivery/retry-after.ts';
import { createGuardedClient, type Destinations } from '../../../platform/http/guarded-client.ts';
import { NonPublicAddress } from '../../../platform/http/public-agents.ts';
import { printableReason } from '../../instance/health/describe.ts';
import { parseEndpoint } from './endpoint.ts';
import { pushTimeoutMs, pushTtlSeconds } from './queue.ts';
import type { PushKeys } from './keys.ts';
import type { Subscription } from './subscriptions.ts';

export { generateVAPIDKeys as generateKeys } from 'web-push';

export interface Delivery {
  /** `gone` means that the subscription no longer exists, and `rejected` that retrying this notification is pointless. */
  readonly outcome: 'sent' | 'deferred' | 'rejected' | 'gone';
  readonly reason: string;
  readonly retryAfterMs?: number;
}

export interface Payload {
  readonly text: string;
  /** It replaces an earlier payload with the same tag. */
  readonly tag?: string;
}

export interface SendOptions {
  readonly keys: PushKeys;
  /** The site's contact details, as free text. */
  readonly contact: string;
  readonly signal: AbortSignal;
}

export interface PushSender {
  /** Encrypts a payload for one device, and hands it to its push service (RFC 8030). */
  send(subscription: Subscription, payload: Payload, options: SendOptions): Promise<Delivery>;
  close(): void;
}

/** The library signs VAPID tokens for 12 hours. Apple asks senders not to renew them more than once an hour. */
const tokenReuseMs = 6 * 3_600_000;
const tokensCachedMax = 1_000;
/** Enough for an error message. */
const responseBytesMax = 2_000;

export function createPushSender(clock: Clock, destinations: Destinations): PushSender {
  const client = createGuardedClient(clock, destinations);
  const tokens = new LRUCache<string, { readonly header: string; readonly renewAt: number }>({ max: tokensCachedMax });

  function authorizationFor(origin: string, subject: string, { publicKey, privateKey }: PushKeys, encoding: ContentEncoding): string {
    const key = [origin, subject, publicKey].join(' ');
    let token = tokens.get(key);
    if (token === undefined || token.renewAt <= clock.now()) {
      token = {
        header: getVapidHeaders(origin, subject, publicKey, privateKey, 'aesgcm').Authorization,
        renewAt: clock.now() + tokenReuseMs,
      };
      tokens.set(key, token);
    }
    // The draft and RFC 8292 carry the same token under different scheme names.
    return encoding === 'aesgcm' ? token.header : `${token.header.replace('WebPush ', 'vapid t=')}, k=${publicKey}`;
  }

  return {
    async send({ endpoint, p256dh, auth, site, app }, { text, tag }, { keys, contact, signal }) {
      const url = parseEndpoint(endpoint, destinations.privateOrigins);
      if (url === undefined) return { outcome: 'gone', reason: 'the service is no longer allowed' };
      const contentEncoding = app?.standard === false ? 'aesgcm' : 'aes128gcm';
      const { headers, body } = generateRequestDetails({ endpoint, keys: { p256dh, auth } }, text, {
        TTL: pushTtlSeconds,
        contentEncoding,
        ...(tag && { topic: topicOf(tag, auth) }),
      });
      headers['Authorization'] = authorizationFor(url.origin, subjectOf(contact, site), keys, contentEncoding);
      if (contentEncoding === 'aesgcm') headers['Crypto-Key'] += `;p256ecdsa=${keys.publicKey}`;
      try {
        const response = await client.post(url, body, {
          headers: () => headers,
          bytesMax: responseBytesMax,
          timeoutMs: pushTimeoutMs,
          signal,
        });
        return {
          outcome: outcomeOf(response.status),
          reason: printableReason(`HTTP ${response.status} ${withoutSecrets(response.body.toString(), url)}`),
          retryAfterMs: parseRetryAfter(response.headers['retry-after'], clock.now()),
        };
      } catch (error) {
        // When all addresses of a host fail, Node's error has a code but no message.
        const { message, code } = (signal.aborted ? signal.reason : error) as NodeJS.ErrnoException;
        return { outcome: error instanceof NonPublicAddress ? 'gone' : 'deferred', reason: message || `${code}` };
      }
    },
    close: () => client.close(),
  };
}

/**
 * A push service keeps only the newest message of each topic for a device that is offline (RFC 8030, section 5.4). It can read the topic, so
 * the tag is hashed with a secret of the device. The 24 bytes are the longest topic allowed, and Apple requires that it can be decoded.
 */
const topicOf = (tag: string, auth: string): string => createHmac('sha256', auth).update(tag).digest().toString('base64url', 0, 24);

function outcomeOf(status: number): Delivery['outcome'] {
  if (status >= 200 && status < 300) return 'sent';
  if (status === 404 || status === 410) return 'gone';
  return status === 408 || status === 429 || status >= 500 ? 'deferred' : 'rejected';
}

/** Error pages may repeat the endpoint, which identifies a device, or the VAPID token. */
function withoutSecrets(body: string, { pathname, search }: URL): string {
  return body.replace(/[\w-]{12,}/g, (word) => (word.length >= 40 || `${pathname}${search}`.includes(word) ? '…' : word));
}

/** The VAPID subject, which a push service contacts about problems. Apple's service rejects an invalid email address. */
function subjectOf(contact: string, site: string): string {
  const [address] = /[\w.+-]+@[\w-]+(?:\.[\w-]+)+/.exec(contact) ?? [];
  return `mailto:${address ?? `postmaster@${parseUrl(site)?.hostname ?? 'localhost'}`}`;
}
