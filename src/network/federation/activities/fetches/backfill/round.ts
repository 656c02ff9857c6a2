import { limits } from '../../../../../config/limits.ts';
import type { PostId } from '../../../../model/values/post-id.ts';
import { findRemoteObjects } from '../../../stores/objects/queries.ts';
import { documentOf, haveSameOrigin, hostOf, listOf, uriOf, type Document } from '../../../protocol/document.ts';
import { Throttled } from '../../../protocol/fetch-failed.ts';
import type { FederatingServices } from '../../../server/services.ts';
import { ignoreFetchFailure, isTemporary } from '../../../delivery/tasks/task.ts';
import { createBudget, storeFetched } from '../fetch-post.ts';
import type { Plan } from './plan.ts';
import { saveThrottle } from './throttles.ts';

/**
 * One run of a backfill's task. It makes the requests within the backfill's limits, and treats a document that it cannot get as absent. If a
 * server only limits its rate, its methods throw `Throttled` instead, so a step must fetch before it changes the plan.
 */
export class Round {
  readonly services: FederatingServices;
  readonly plan: Plan;
  /** The posts that it has added. */
  found = 0;
  /** Whether a server has responded with status 429. */
  wasThrottled = false;
  readonly #throttles: Map<string, number>;
  readonly #documents = new Map<string, Promise<Document | undefined>>();

  constructor(services: FederatingServices, plan: Plan, throttles: Map<string, number>) {
    this.#throttles = throttles;
    this.services = services;
    this.plan = plan;
  }

  fetch(uri: string): Promise<Document | undefined> {
    if (!this.#documents.has(uri)) this.#documents.set(uri, this.#request(uri));
    return this.#documents.get(uri)!;
  }

  /** Requests the next few posts while the current one is stored. */
  prefetch(uris: readonly string[]): void {
    for (const uri of uris.slice(0, limits.backfillRequestsAtOnceMax)) this.fetch(uri).catch(() => undefined);
  }

  /** Fetches a post, and creates or updates it. */
  async store(uri: string): Promise<PostId | undefined> {
    const [document, wasKnown] = [await this.fetch(uri), (await this.findKnown(uri)) !== undefined];
    this.#documents.delete(uri);
    if (document === undefined) return undefined;
    const budget = createBudget(true);
    const id = await this.#noteThrottle(uri, storeFetched(this.services, document, budget)).catch((error: unknown) =>
      this.#asAbsent(error),
    );
    this.plan.requests += limits.remoteAncestorsMax - budget.remaining;
    if (id && !wasKnown) this.found += 1;
    return id;
  }

  async findKnown(uri: string): Promise<PostId | undefined> {
    return (await findRemoteObjects(this.services.database, uri))[0]?.id;
  }

  /** Runs `request` unless the server of `uri` has asked for a pause. */
  async ask<Result>(uri: string, request: () => Promise<Result>): Promise<Result> {
    const waitMs = this.#throttles.get(hostOf(uri));
    if (waitMs !== undefined) throw new Throttled(waitMs);
    return this.#noteThrottle(uri, request());
  }

  /** Whether the step that failed with this error is taken again later. */
  waitsFor(error: unknown): error is Throttled {
    return error instanceof Throttled && (this.plan.throttles ?? 0) < limits.backfillThrottlesMax;
  }

  #noteThrottle<Result>(uri: string, requesting: Promise<Result>): Promise<Result> {
    return requesting.catch(async (error: unknown) => {
      if (error instanceof Throttled) {
        this.wasThrottled = true;
        this.#throttles.set(hostOf(uri), error.retryAfterMs);
        await saveThrottle(this.services.database, hostOf(uri), error.retryAfterMs);
      }
      throw error;
    });
  }

  #asAbsent(error: unknown): undefined {
    if (this.waitsFor(error)) throw error;
    return ignoreFetchFailure(error);
  }

  async #request(uri: string): Promise<Document | undefined> {
    const { plan } = this;
    const { client } = this.services.federation;
    if (plan.requests >= limits.backfillRequestsMax || plan.failedHosts.includes(hostOf(uri)) || !client.allows(new URL(uri)))
      return undefined;
    const request = () => {
      plan.requests += 1;
      return client.fetchDocument(uri);
    };
    return this.ask(uri, request).catch((error: unknown) => {
      // A quick failure costs little, and may concern only this document.
      if (isTemporary(error) && (error as Error).cause !== undefined) plan.failedHosts.push(hostOf(uri));
      return this.#asAbsent(error);
    });
  }
}

/**
 * Reads what a collection or a page contains without a further request. `next` is on the server of `owner`. An empty page does not end a
 * collection: Mastodon and GoToSocial embed an empty first page in a post, and GoToSocial filters its pages after it has cut them.
 */
export function readPage(collection: unknown, owner: string): { items: readonly unknown[]; next: string | undefined } {
  const own = (uri: string | undefined) => (uri !== undefined && haveSameOrigin(uri, owner) ? uri : undefined);
  const page = documentOf(collection);
  if (page === undefined) return { items: [], next: own(uriOf(collection)) };
  const items = listOf(page['orderedItems'] ?? page['items']);
  // Some servers repeat `first` on every page.
  const isPage = items.length > 0 || page['partOf'] !== undefined || String(page['type']).endsWith('Page');
  const next = page['next'] ?? (isPage ? undefined : page['first']);
  if (next === undefined || next === null) return { items, next: undefined };
  const rest = readPage(next, owner);
  return { items: [...items, ...rest.items], next: rest.next === page['id'] ? undefined : rest.next };
}
