import { findActor } from '../actors/queries.ts';
import { ActivityRefused } from '../inbox/incoming.ts';
import type { ActivityHandler } from '../inbox/incoming.ts';
import { recordRetraction } from '../ledger/queries.ts';
import { findObject } from '../objects/queries.ts';
import { documentOf, hasType, uriOf } from '../protocol/document.ts';
import { isPost, readNote } from '../vocabulary/note.ts';
import { concernsUs, isExpected } from './relevance.ts';
import { deleteObject, storeNote } from './store.ts';

/** Handles Create and Update alike, because either can arrive first. */
export const handleNote: ActivityHandler = async (incoming) => {
  const { services, activity, actorUri, known, followersUri } = incoming;
  const object = documentOf(activity['object']);
  if (object === undefined || !isPost(object)) return false;
  // Some servers address only the activity.
  const addressed = (object['to'] ?? object['cc']) ? object : { ...object, to: activity['to'], cc: activity['cc'] };
  const note = readNote(addressed, { origin: services.federation.origin, followersUri, now: services.clock.now() });
  if (note?.authorUri !== actorUri)
    throw new ActivityRefused(403, "The object is not the actor's own, or its id belongs to another server.");

  const isWanted = hasType(activity, 'Create')
    ? await concernsUs(services, note, known)
    : (await isExpected(services, note, known)) || (await findObject(services, note.details.remote.uri)) !== undefined;
  if (isWanted) await storeNote(services, await incoming.ensureActor(), note, 'delivered');
  return true;
};

/** The deletion is remembered even if its author is unknown, because the Create may still come. */
export const handleDelete: ActivityHandler = async ({ services, activity, actorUri, commandId }) => {
  const uri = uriOf(activity['object']);
  if (uri === undefined) return false;
  await recordRetraction(services.database, { actorUri, uri }, commandId);
  const author = await findActor(services.database, actorUri);
  if (author) await deleteObject(services, author, uri);
  return true;
};
