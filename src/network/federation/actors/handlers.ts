import type { ActivityHandler } from './incoming.ts';
import { uriOf } from '../protocol/document.ts';
import { deleteActor, refreshActor } from './resolve.ts';

/** Fetches the actor instead of reading the activity, because most profile updates have no date by which to order them. */
export const handleActorUpdate: ActivityHandler = async ({ services, activity, actorUri, known }) => {
  if (uriOf(activity['object']) !== actorUri) return false;
  if (known) await refreshActor(services, known);
  return true;
};

export const handleActorDelete: ActivityHandler = async ({ services, activity, actorUri, known }) => {
  if (uriOf(activity['object']) !== actorUri) return false;
  if (known) await deleteActor(services, known);
  return true;
};
