import type { UserId } from '../../../../events/ids.ts';
import type { ActorUpdate, RemoteActor } from '../../stores/actors/actor.ts';
import { readActor } from '../../stores/actors/document.ts';
import type { ActivityHandler } from '../../stores/actors/incoming.ts';
import { findActorById } from '../../stores/actors/queries.ts';
import { refreshActor } from '../../stores/actors/resolve.ts';
import { storeActor } from '../../stores/actors/store.ts';
import { documentOf, hostOf, uriOf, type Document } from '../../protocol/document.ts';
import type { FederatingServices } from '../../server/services.ts';
import { recheckAfterCache, type RecheckTask } from '../../delivery/tasks/recheck.ts';
import { readTime } from '../../protocol/vocabulary/text.ts';

/** Applies the embedded actor, because a fetch could return a cached one. Updates without a date can overtake each other, so a later fetch settles it. */
export const handleActorUpdate: ActivityHandler = async ({ services, activity, actorUri, known }) => {
  if (uriOf(activity['object']) !== actorUri) return false;
  if (known === undefined) return true;
  const [embedded = {}, now] = [documentOf(activity['object']), services.clock.now()];
  const isComplete = embedded['id'] === actorUri && Boolean(readActor(embedded, now)?.actor.keys.length);
  await (isComplete ? storeActor(services, embedded, { update: readUpdate(activity, embedded, now) }) : refreshActor(services, known));
  await recheckActor(services, known);
  return true;
};

/** Mastodon states the time only in the activity's id. */
function readUpdate(activity: Document, actor: Document, receivedAt: number): ActorUpdate {
  const [, seconds] = /#updates\/(\d{10})$/.exec(uriOf(activity['id']) ?? '') ?? [];
  const sentAt = seconds ? Number(seconds) * 1_000 : readTime(activity['published'] ?? actor['updated']);
  return { receivedAt, ...(sentAt !== undefined && { sentAt: Math.min(sentAt, receivedAt) }) };
}

export function recheckActor(services: FederatingServices, { userId, uri }: RemoteActor): Promise<void> {
  return recheckAfterCache(services, recheckActorTask, { input: userId, host: hostOf(uri), userId });
}

export const recheckActorTask: RecheckTask<UserId> = {
  name: 'recheck actor',
  async run(services, { subject }) {
    const actor = await findActorById(services.database, subject);
    if (actor) await refreshActor(services, actor);
  },
};
