import type { KeyObject } from 'node:crypto';
import { limits } from '../../../config/limits.ts';
import type { Clock } from '../../../platform/clock.ts';
import {
  createGuardedClient,
  RequestRefused,
  type Destinations,
  type GetOptions,
  type GuardedClient,
  type GuardedResponse,
} from '../../../platform/http/guarded-client.ts';
import { InternetDisabled } from '../../../platform/http/internet.ts';
import { NonPublicAddress } from '../../../platform/http/public-agents.ts';
import { readVersion } from '../../../platform/version.ts';
import { parseRetryAfter } from '../../instance/delivery/retry-after.ts';
import { activityMediaType, activityStreams, parseDocument, uriOf, withoutFragment, type Document } from './document.ts';
import { FetchFailed, Throttled, type FetchFailure } from './fetch-failed.ts';
import { keyUri, serverActorUri } from './local-uris.ts';
import { signatureHeaders, type SignatureScheme } from './signatures/sign.ts';
import { findKeyReference } from './keys.ts';

export interface ClientOptions extends Destinations {
  readonly clock: Clock;
  readonly origin: string;
  readonly privateKey: KeyObject;
  /** Whether this system may contact other servers at all. */
  readonly isOpen: () => Promise<boolean>;
  readonly allowsHost: (host: string) => boolean;
  readonly meter?: Meter;
}

/** Wraps every GET request. It can refuse one with `FetchFailed`. */
type Meter = (fetch: () => Promise<GuardedResponse>) => Promise<GuardedResponse>;

export interface FetchOptions {
  /** The URI of the local actor who signs the request. Defaults to the server's actor. */
  readonly signedBy?: string;
}

export interface Delivery {
  readonly inbox: string;
  readonly body: Buffer;
  /** The URI of a local actor. */
  readonly signedBy: string;
  readonly scheme: SignatureScheme;
  /** Further headers, which are signed too. */
  readonly more?: Record<string, string> | undefined;
  readonly signal: AbortSignal;
}

const acceptedTypes = `${activityMediaType}, application/ld+json; profile="${activityStreams}"`;
/** Plain JSON could be a file that any user has uploaded to that server. */
const documentType = /^application\/(?:activity\+json\s*(?:;|$)|ld\+json\s*;.*https:\/\/www\.w3\.org\/ns\/activitystreams)/i;
/** Enough for an error message. */
const deliveryResponseBytesMax = 4_096;
/** After status 429 without a usable time. */
const defaultWaitMs = 60_000;

/** Makes every request to another server. It adds signatures, HTTPS and the operator's domain rules to the guarded client. */
export class FederationClient {
  readonly #options: ClientOptions;
  readonly #http: GuardedClient;
  readonly #userAgent: string;
  readonly #closing: AbortController;

  constructor(options: ClientOptions, parent?: FederationClient) {
    this.#options = options;
    this.#http = parent ? parent.#http : createGuardedClient(options.clock, options);
    this.#userAgent = parent ? parent.#userAgent : `Starling/${readVersion().version} (+${options.origin}/)`;
    this.#closing = parent ? parent.#closing : new AbortController();
  }

  /** Returns a client that shares this one's connections. */
  metered(meter: Meter): FederationClient {
    return new FederationClient({ ...this.#options, meter }, this);
  }

  /** HTTPS, unless the operator has listed the host's HTTP origin. */
  originOf(host: string): string {
    return this.#options.privateOrigins.includes(`http://${host}`) ? `http://${host}` : `https://${host}`;
  }

  /** Whether the URL belongs to another server with which this one federates. */
  allows(url: URL): boolean {
    return this.#isSecure(url) && url.origin !== this.#options.origin && this.#options.allowsHost(url.host);
  }

  /**
   * Fetches an ActivityStreams document. The result was served from its own `id`, so it is authentic. That `id` differs from `uri` if `uri` is
   * an alias, such as a web page, and it may then belong to another server.
   * @throws {FetchFailed}
   */
  async fetchDocument(uri: string, options: FetchOptions = {}): Promise<Document & { readonly id: string }> {
    const document = await this.#fetchOwnDocument(uri, options);
    const keyId = findKeyReference(document);
    if (keyId === undefined) return document;
    try {
      const key = await this.#fetchOwnDocument(keyId, options);
      // Some servers respond with a stub of the actor that has the key.
      return { ...document, publicKey: key['publicKeyPem'] === undefined ? key['publicKey'] : key };
    } catch (error) {
      if (error instanceof FetchFailed && error.kind !== 'unavailable') return document;
      throw error;
    }
  }

  /**
   * Requests a URL as `fetchDocument` does, but accepts any response, such as a web page.
   * @throws {FetchFailed}
   */
  fetchPage(url: string): Promise<GuardedResponse> {
    const signedBy = serverActorUri(this.#options.origin);
    return this.get(url, { headers: (each) => ({ accept: `${acceptedTypes}, text/html;q=0.1`, ...this.#sign('cavage', signedBy, each) }) });
  }

  async #fetchOwnDocument(uri: string, options: FetchOptions): Promise<Document & { readonly id: string }> {
    let wanted = uri;
    for (let attempt = 0; attempt < 2; attempt += 1) {
      const response = await this.#getSigned(wanted, options);
      const document = toDocument(response);
      const id = uriOf(document['id']);
      if (id === undefined) break;
      const [claimed, requested] = [new URL(withoutFragment(id)), new URL(withoutFragment(wanted))];
      const isOwnUrl = claimed.href === requested.href || claimed.href === withoutFragment(response.url.href);
      if (isOwnUrl && claimed.origin === response.url.origin) return { ...document, id };
      wanted = id;
    }
    throw new FetchFailed('refused', 'the document is not served from its own id');
  }

  /**
   * Fetches JSON that is not ActivityStreams, such as WebFinger or NodeInfo.
   * @throws {FetchFailed}
   */
  async fetchJson(url: string): Promise<Document> {
    return toDocument(await this.get(url, { headers: () => ({ accept: 'application/jrd+json, application/json' }) }));
  }

  /**
   * Returns a complete, successful response. `allowsHost` replaces the domain rules, for files that may be on a content delivery network.
   * @throws {FetchFailed}
   */
  async get(
    url: string,
    { headers, allowsHost, ...options }: Partial<Omit<GetOptions, 'allowsUrl'> & Pick<ClientOptions, 'allowsHost'>>,
  ): Promise<GuardedResponse> {
    const fetch = () =>
      this.#request(() =>
        this.#http.get(new URL(url), {
          bytesMax: limits.federationDocumentBytesMax,
          timeoutMs: limits.federationTimeoutMs,
          redirectsMax: limits.federationRedirectsMax,
          signal: this.#closing.signal,
          ...options,
          allowsUrl: (each) => (allowsHost ? this.#isSecure(each) && allowsHost(each.host) : this.allows(each)),
          headers: (each) => ({ 'user-agent': this.#userAgent, ...headers?.(each) }),
        }),
      );
    const response = await (this.#options.meter?.(fetch) ?? fetch());
    if (response.status === 429) throw new Throttled(waitAfter(response, this.#options.clock.now()));
    if (response.status !== 200) throw new FetchFailed(failureOf(response.status), `status ${response.status}`);
    if (response.isComplete) return response;
    const isTooLarge = response.body.length >= (options.bytesMax ?? limits.federationDocumentBytesMax);
    throw isTooLarge
      ? new FetchFailed('refused', 'the response is too large')
      : new FetchFailed('unavailable', 'the response is incomplete');
  }

  /**
   * Posts an activity, and returns the response whatever its status.
   * @throws {FetchFailed}
   */
  async deliver({ inbox, body, signedBy, scheme, more, signal }: Delivery): Promise<GuardedResponse> {
    const url = new URL(inbox);
    if (!this.allows(url)) throw new FetchFailed('refused', 'the URL is not allowed');
    const headers = () => ({
      'user-agent': this.#userAgent,
      'content-type': activityMediaType,
      ...this.#sign(scheme, signedBy, url, body, more),
    });
    return this.#request(() =>
      this.#http.post(url, body, { headers, signal, bytesMax: deliveryResponseBytesMax, timeoutMs: limits.federationTimeoutMs }),
    );
  }

  close(): void {
    this.#closing.abort(new Error('this node is stopping'));
    this.#http.close();
  }

  #isSecure(url: URL): boolean {
    return url.protocol === 'https:' || this.#options.privateOrigins.includes(url.origin);
  }

  #getSigned(uri: string, { signedBy = serverActorUri(this.#options.origin) }: FetchOptions): Promise<GuardedResponse> {
    const headers = (url: URL) => ({ accept: acceptedTypes, ...this.#sign('cavage', signedBy, url) });
    return this.get(uri, { contentType: documentType, headers });
  }

  #sign(scheme: SignatureScheme, actor: string, url: URL, body?: Buffer, more?: Record<string, string>): Record<string, string> {
    const { privateKey, clock } = this.#options;
    return signatureHeaders(scheme, { keyId: keyUri(actor), privateKey }, { url, body, more, now: clock.now() });
  }

  async #request(send: () => Promise<GuardedResponse>): Promise<GuardedResponse> {
    if (!(await this.#options.isOpen())) throw new FetchFailed('unavailable', 'federation is paused');
    try {
      return await send();
    } catch (cause) {
      const isRefused = [RequestRefused, NonPublicAddress, InternetDisabled].some((type) => cause instanceof type);
      throw new FetchFailed(isRefused ? 'refused' : 'unavailable', cause instanceof Error ? cause.message : String(cause), { cause });
    }
  }
}

function toDocument({ body }: GuardedResponse): Document {
  const document = parseDocument(body);
  if (document === undefined) throw new FetchFailed('refused', 'the response is not a JSON object, or is nested too deeply');
  return document;
}

/** Mastodon sends no `Retry-After`. */
function waitAfter({ headers }: GuardedResponse, now: number): number {
  const ms = parseRetryAfter(headers['retry-after'] ?? headers['x-ratelimit-reset']?.toString(), now);
  return Math.min(ms || defaultWaitMs, limits.fetchRetryAfterMsMax);
}

function failureOf(status: number): FetchFailure {
  if (status === 410) return 'gone';
  if (status === 404) return 'missing';
  // A server that requires signatures responds with 401 while it cannot fetch our key.
  return status >= 500 || [401, 408].includes(status) ? 'unavailable' : 'refused';
}
