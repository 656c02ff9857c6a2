import { Resolver } from 'node:dns/promises';
import { request as requestPlain } from 'node:http';
import type { IncomingMessage, RequestOptions } from 'node:http';
import { request as requestSecure } from 'node:https';
import { isIP } from 'node:net';
import type { LookupFunction } from 'node:net';
import { generateRequestDetails } from 'web-push';
import { parseUrl } from '../../words/parse-url.ts';
import { isPublicAddress, parseEndpoint } from './endpoint.ts';
import { pushLifeSeconds } from './queue.ts';
import type { PushKeys, Subscription } from './tables.ts';

export { generateVAPIDKeys as makeKeys } from 'web-push';

export interface Delivery {
  /** `gone` ends the subscription, `refused` this push alone. */
  readonly outcome: 'sent' | 'deferred' | 'refused' | 'gone';
  readonly why: string;
  readonly retryAfterSeconds?: number;
}

export interface Sending {
  readonly keys: PushKeys;
  /** Of the site, as its operator wrote it. */
  readonly contact: string;
  readonly ownServices: readonly string[];
  readonly signal: AbortSignal;
  /** Not `dns.lookup`: a stranger's slow name server would hold the threads that hash passwords and write files. */
  readonly resolver?: Record<'resolve4' | 'resolve6', (name: string) => Promise<string[]>>;
}

class NotPublic extends Error {}

/** Encrypts a payload for one device, and hands it to its push service (RFC 8030). Redirects are not followed. */
export async function send({ endpoint, p256dh, auth, site, app }: Subscription, payload: string, sending: Sending): Promise<Delivery> {
  const { keys, contact, ownServices, signal } = sending;
  const url = parseEndpoint(endpoint, ownServices);
  if (url === undefined) return { outcome: 'gone', why: 'the service is no longer allowed' };
  const vapidDetails = { ...keys, subject: subjectOf(contact, site) };
  const options = { vapidDetails, TTL: pushLifeSeconds, contentEncoding: app?.standard === false ? 'aesgcm' : 'aes128gcm' } as const;
  const { headers, body } = generateRequestDetails({ endpoint, keys: { p256dh, auth } }, payload, options);
  try {
    const lookup = ownServices.includes(url.origin) ? undefined : publicLookup(sending);
    const { statusCode = 0, headers: answered } = await post(url, { headers, lookup, signal }, body);
    return { outcome: outcomeOf(statusCode), why: `status ${statusCode}`, retryAfterSeconds: Number(answered['retry-after']) || 0 };
  } catch (error) {
    return { outcome: error instanceof NotPublic ? 'gone' : 'deferred', why: String(error) };
  }
}

/** The socket gets the very addresses that were checked: a second look-up might give others. */
function publicLookup({ resolver = new Resolver({ timeout: 2_000, tries: 2 }) }: Sending): LookupFunction {
  return (name, { all }, done) =>
    void Promise.allSettled([resolver.resolve4(name), resolver.resolve6(name)]).then((answers) => {
      const found = answers.flatMap((answer) => (answer.status === 'fulfilled' ? answer.value : []));
      const addresses = found.filter(isPublicAddress).map((address) => ({ address, family: isIP(address) }));
      const [first] = addresses;
      if (first) done(null, all ? addresses : first.address, first.family);
      else done(found.length > 0 ? new NotPublic('its address is not public') : new Error('its name has no address'), []);
    });
}

function post(url: URL, options: RequestOptions, body: Buffer): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    // No socket is shared with other clients of this process, whose addresses nobody has checked.
    const request = (url.protocol === 'https:' ? requestSecure : requestPlain)(url, { ...options, method: 'POST', agent: false });
    request.on('response', (answer) => resolve(answer.destroy()));
    request.on('error', reject).on('close', () => reject(new Error('it gave no answer')));
    request.end(body);
  });
}

function outcomeOf(status: number): Delivery['outcome'] {
  if (status >= 200 && status < 300) return 'sent';
  if (status === 404 || status === 410) return 'gone';
  return status === 429 || status >= 500 ? 'deferred' : 'refused';
}

/** Whom a push service tells of trouble. Apple's refuses what is no real address. */
function subjectOf(contact: string, site: string): string {
  const [address] = /[\w.+-]+@[\w-]+(?:\.[\w-]+)+/.exec(contact) ?? [];
  return `mailto:${address ?? `postmaster@${parseUrl(site)?.hostname ?? 'localhost'}`}`;
}
