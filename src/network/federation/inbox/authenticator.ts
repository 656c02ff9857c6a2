import type { KeyObject } from 'node:crypto';
import { LRUCache } from 'lru-cache';
import { limits } from '../../../config/limits.ts';
import type { Clock } from '../../../platform/clock.ts';
import type { RemoteActor } from '../stores/actors/actor.ts';
import { findActor } from '../stores/actors/queries.ts';
import { storeActor } from '../stores/actors/store.ts';
import type { FederationClient } from '../protocol/client.ts';
import { hostOf, withoutFragment } from '../protocol/document.ts';
import { importKey, readKeys, type PublicKey } from '../protocol/keys.ts';
import { InvalidSignature, type Signature, type SignedRequest } from '../protocol/signatures/signature.ts';
import { isSignedWith, readSignature } from '../protocol/signatures/verify.ts';
import type { FederatingServices } from '../server/services.ts';
import { ActivityRefused } from '../stores/actors/incoming.ts';
import { KeyOwners, type KeyOwner } from './key-owners.ts';
import { MinuteCounter } from '../server/minute-counter.ts';
import type { UserId } from '../../../events/ids.ts';
import { resumeHost } from '../delivery/outbox/queue.ts';
import { chargeProfile } from '../stores/budgets/content.ts';
import { readActor } from '../stores/actors/document.ts';

declare module '../server/services.ts' {
  interface Federation {
    readonly authenticator: Authenticator;
  }
}

export interface PeerRequest extends SignedRequest {
  /** From `clientSubnet`. */
  readonly subnet: string;
}

/** The actor who signed a request: an account here, or else a document from the actor's server. */
export type Sender = { readonly uri: string } & (
  | { readonly known: RemoteActor }
  | { readonly known: undefined; readonly document: KeyOwner['document'] }
);

/** A signature that does not match causes at most one fetch of its key in this time. */
const refetchMs = 10_000;
const mismatch = "The signature does not match the actor's public key.";

/** Finds out who signed a request, and limits the work that others can cause. */
export class Authenticator {
  /** By subnet. Anyone can claim to be any server, so only verified requests count against a server's own limit. */
  readonly unverified: MinuteCounter;
  readonly #verified: MinuteCounter;
  readonly #owners: KeyOwners;
  /** Importing a key costs more than verifying a signature. */
  readonly #imported = new LRUCache<string, KeyObject | false>({ max: 2_000, memoMethod: (pem) => importKey(pem) ?? false });

  constructor(client: FederationClient, clock: Clock) {
    this.unverified = new MinuteCounter(clock, limits.inboxUnverifiedPerMinuteMax);
    this.#verified = new MinuteCounter(clock, limits.inboxPerMinuteMax);
    this.#owners = new KeyOwners(client, clock);
  }

  /** @throws {ActivityRefused} */
  requireAllowance(subnet: string): void {
    if (this.unverified.isExhausted(subnet)) throw new ActivityRefused(429, 'Too many unverified requests came from this IP address.');
  }

  /**
   * @param likelyUri The actor whom the request names. The sender may be someone else.
   * @throws {ActivityRefused}
   */
  async authenticate(services: FederatingServices, request: PeerRequest, likelyUri: string): Promise<Sender> {
    const signature = parseSignature(request, services.clock.now());
    const host = hostOf(signature.keyId);
    if (!services.federation.client.allows(new URL(signature.keyId)))
      throw new ActivityRefused(403, `This server does not federate with ${host}.`);
    if (this.#verified.isExhausted(host)) throw new ActivityRefused(429, `Too many requests came from ${host}.`);
    const sender =
      (await this.#findSender(services, signature, likelyUri)) ?? (await this.#fetchSender(services, signature, request.subnet));
    const isFirstInMinute = this.#verified.add(host) === 1;
    if (isFirstInMinute) await resumeHost(services.database, host);
    return sender;
  }

  /**
   * Like `authenticate`, for an account on a suspended server. It fetches nothing, and so needs a stored key.
   * @throws {ActivityRefused}
   */
  async identifySuspended({ database, clock }: FederatingServices, request: PeerRequest, uri: string): Promise<Sender | undefined> {
    const [signature, known] = [parseSignature(request, clock.now()), await findActor(database, uri)];
    return known && this.#matches(signature, known.keys) ? { uri, known } : undefined;
  }

  /**
   * Returns the known user who signed a GET, or null. It fetches nothing: an unknown actor could see only what everyone can, and two servers
   * that verify each other's requests for keys would wait forever.
   * @throws {ActivityRefused}
   */
  async identifyReader({ database, clock, federation }: FederatingServices, request: PeerRequest): Promise<UserId | null> {
    let signature: Signature;
    try {
      signature = readSignature(request, clock.now());
    } catch {
      return null;
    }
    const host = hostOf(signature.keyId);
    if (!federation.domains.allows(host)) throw new ActivityRefused(403, `This server does not federate with ${host}.`);
    const known = await findActor(database, likelyOwnerOf(signature.keyId));
    return known && !known.isSuspended && this.#matches(signature, known.keys) ? known.userId : null;
  }

  /**
   * Returns an inbox of the server that signed a GET. It may fetch the key, so it must not be used for a request for an actor.
   * @throws {ActivityRefused}
   */
  async identifyServer(services: FederatingServices, request: PeerRequest): Promise<string> {
    const { keyId } = parseSignature(request, services.clock.now());
    const sender = await this.authenticate(services, request, likelyOwnerOf(keyId));
    const actor = sender.known ?? readActor(sender.document, services.clock.now())?.actor;
    if (actor === undefined) throw new ActivityRefused(401, "The key's owner is not an actor with an inbox on its own server.");
    return actor.sharedInbox ?? actor.inbox;
  }

  async #findSender({ database, clock }: FederatingServices, signature: Signature, likelyUri: string): Promise<Sender | undefined> {
    const cached = this.#owners.cached(signature.keyId);
    const uri = cached?.document.id ?? likelyUri;
    const known = await findActor(database, uri);
    if (known && this.#matches(signature, known.keys)) return { uri, known };
    // An account's keys are newer than the cache, which may still have a revoked one.
    if (!known && cached && this.#matches(signature, readKeys(cached.document))) return { uri, known, document: cached.document };
    if (cached && clock.monotonicMs() - cached.fetchedAt < refetchMs) {
      // Another request may be storing the new key right now.
      throw new ActivityRefused(this.#matches(signature, readKeys(cached.document)) ? 503 : 401, mismatch);
    }
    return undefined;
  }

  async #fetchSender(services: FederatingServices, signature: Signature, subnet: string): Promise<Sender> {
    this.requireAllowance(subnet);
    this.unverified.add(subnet);
    const { document } = await this.#owners.fetch(signature.keyId, subnet);
    if (!this.#matches(signature, readKeys(document))) throw new ActivityRefused(401, mismatch);
    const uri = document.id;
    const known = await findActor(services.database, uri);
    if (known === undefined) return { uri, known, document };
    return { uri, known: await storeActor(services, await chargeProfile(services, document, known.userId)) };
  }

  #matches(signature: Signature, keys: readonly PublicKey[]): boolean {
    // Some servers use the actor's URI as the key id.
    return keys.some(({ id, pem }) => {
      const key = withoutFragment(id) === withoutFragment(signature.keyId) && this.#imported.memo(pem);
      return key && isSignedWith(signature, key);
    });
  }
}

/** GoToSocial's key ids are paths below the actor. */
const likelyOwnerOf = (keyId: string): string => withoutFragment(keyId).replace(/\/(?:main-key|publickey)$/, '');

function parseSignature(request: SignedRequest, now: number): Signature {
  try {
    return readSignature(request, now);
  } catch (error) {
    throw error instanceof InvalidSignature ? new ActivityRefused(401, error.message) : error;
  }
}
