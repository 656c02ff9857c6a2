import { LRUCache } from 'lru-cache';
import { limits } from '../../../config/limits.ts';
import type { Clock } from '../../../platform/clock.ts';
import type { FederationClient } from '../protocol/client.ts';
import { uriOf, type Document } from '../protocol/document.ts';
import { FetchFailed } from '../protocol/fetch-failed.ts';
import { ActivityRefused } from '../stores/actors/incoming.ts';

export interface KeyOwner {
  readonly document: Document & { readonly id: string };
  readonly fetchedAt: number;
}

const cachedMs = 600_000;
const cachedLengthMax = 4_000_000;

/** Fetches the actors that own keys. Anyone can cause such a fetch, so their number is bounded and nothing is stored. */
export class KeyOwners {
  readonly #client: FederationClient;
  readonly #clock: Clock;
  readonly #fetching = new Map<string, { readonly subnet: string; readonly owner: Promise<KeyOwner> }>();
  readonly #cache = new LRUCache<string, KeyOwner>({
    maxSize: cachedLengthMax,
    sizeCalculation: ({ document }, keyId) => keyId.length + JSON.stringify(document).length,
  });

  constructor(client: FederationClient, clock: Clock) {
    this.#client = client;
    this.#clock = clock;
  }

  cached(keyId: string): KeyOwner | undefined {
    const owner = this.#cache.get(keyId);
    return owner && this.#clock.monotonicMs() - owner.fetchedAt < cachedMs ? owner : undefined;
  }

  /** @throws {ActivityRefused} */
  async fetch(keyId: string, subnet: string): Promise<KeyOwner> {
    const shared = this.#fetching.get(keyId);
    if (shared) return shared.owner;
    const own = [...this.#fetching.values()].filter((each) => each.subnet === subnet);
    if (this.#fetching.size >= limits.inboxKeyFetchesMax || own.length >= limits.inboxKeyFetchesMax / 8)
      throw new ActivityRefused(503, 'Too many keys are being fetched. Try again later.');
    const owner = this.#load(keyId).finally(() => this.#fetching.delete(keyId));
    this.#fetching.set(keyId, { subnet, owner });
    return owner;
  }

  async #load(keyId: string): Promise<KeyOwner> {
    try {
      const first = await this.#client.fetchDocument(keyId);
      // Most key ids are fragments of the actor's document, but a key can also be a document of its own.
      const ownerUri = first['inbox'] === undefined ? uriOf(first['owner']) : undefined;
      const owner = { document: ownerUri ? await this.#client.fetchDocument(ownerUri) : first, fetchedAt: this.#clock.monotonicMs() };
      this.#cache.set(keyId, owner);
      return owner;
    } catch (error) {
      if (!(error instanceof FetchFailed)) throw error;
      // Network errors are not passed on, because they would tell anyone what this server can reach.
      const reason = error.cause === undefined ? ` (${error.message})` : '';
      throw new ActivityRefused(error.kind === 'unavailable' ? 503 : 401, `The signature's key could not be fetched${reason}.`);
    }
  }
}
