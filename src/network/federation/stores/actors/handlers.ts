import type { ActivityHandler } from './incoming.ts';
import { uriOf } from '../../protocol/document.ts';
import { deleteActor } from './resolve.ts';

export const handleActorDelete: ActivityHandler = async ({ services, activity, actorUri, known }) => {
  if (uriOf(activity['object']) !== actorUri) return false;
  if (known) await deleteActor(services, known);
  return true;
};
