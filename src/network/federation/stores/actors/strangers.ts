import { limits } from '../../../../config/limits.ts';
import { settlesWithin } from '../../../../platform/clock.ts';
import { hostOf } from '../../protocol/document.ts';
import { MinuteCounter } from '../../server/minute-counter.ts';
import type { FederatingServices } from '../../server/services.ts';
import type { RemoteActor } from './actor.ts';
import { findActor } from './queries.ts';
import { resolveActor } from './resolve.ts';

/** One counter for each gateway, which its database identifies. */
const lookupsByHost = new WeakMap<object, MinuteCounter>();

/**
 * Returns the accounts of the actors whom a post of `authorUri` names, and fetches the unknown ones. An actor who cannot be fetched in time is
 * left out, so the post never fails because of them. The fetch continues, and serves the next post.
 */
export async function findOrFetchActors(services: FederatingServices, uris: readonly string[], authorUri: string): Promise<RemoteActor[]> {
  const { database, federation, clock } = services;
  const actors = await Promise.all(uris.map((uri) => findActor(database, uri)));
  const strangers = uris.filter((uri, index) => actors[index] === undefined && federation.client.allows(new URL(uri)));
  if (strangers.length > 0) {
    if (!lookupsByHost.has(database)) lookupsByHost.set(database, new MinuteCounter(clock, limits.remoteStrangersPerMinuteMax));
    const lookups = strangers
      .slice(0, limits.remoteStrangersPerPostMax)
      .filter(() => lookupsByHost.get(database)!.add(hostOf(authorUri)) <= limits.remoteStrangersPerMinuteMax)
      .map(async (uri) => {
        const actor = await resolveActor(services, uri);
        if (actor.uri === uri) actors[uris.indexOf(uri)] = actor;
      });
    await settlesWithin(limits.remoteStrangersWaitMs, Promise.allSettled(lookups), clock);
  }
  return actors.filter((actor) => actor !== undefined);
}
