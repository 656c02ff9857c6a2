import { findActor } from '../stores/actors/queries.ts';
import { ActivityRefused, type ActivityHandler, type Incoming } from '../stores/actors/incoming.ts';
import { recordRetraction } from '../delivery/ledger/queries.ts';
import { documentOf, hasType, uriOf, haveSameOrigin, hostOf } from '../protocol/document.ts';
import { isPost, readNote } from '../protocol/vocabulary/note.ts';
import { concernsUs, isUpdateWanted } from '../activities/posts/relevance.ts';
import { deleteObject, storeNote } from '../activities/posts/store.ts';
import { findMissingReferences } from '../activities/fetches/fetch-post.ts';
import { completeNoteTask, syncPosts } from '../activities/fetches/tasks.ts';
import { enqueueTasks } from '../delivery/tasks/task.ts';
import { recheckActor } from '../activities/profiles/updates.ts';
import { recheckPost, syncChangedPost } from '../activities/fetches/recheck.ts';

/** Handles Create and Update alike, because either can arrive first. */
export const handleNote: ActivityHandler = async (incoming) => {
  const { services, activity, actorUri, known, followersUri } = incoming;
  const object = documentOf(activity['object']);
  if (object === undefined) return handleReference(incoming);
  if (!isPost(object)) return false;
  // Some servers address only the activity.
  const addressed = (object['to'] ?? object['cc']) ? object : { ...object, to: activity['to'], cc: activity['cc'] };
  const note = readNote(addressed, { origin: services.federation.origin, followersUri, now: services.clock.now() });
  if (note?.authorUri !== actorUri)
    throw new ActivityRefused(403, "The object is not the actor's own, or its id belongs to another server.");

  // The Update that ended the suspension may have been lost.
  if (known?.isSuspendedAtHome) await recheckActor(services, known);
  const isWanted = hasType(activity, 'Create') ? concernsUs : isUpdateWanted;
  if (!(await isWanted(services, note, known))) return true;
  const [author, [missing]] = [await incoming.ensureActor(), await findMissingReferences(services, note)];
  if (missing === undefined) {
    // Two edits can state the same second, and only their server knows which is the later one.
    if ((await storeNote(services, author, note, 'delivered')) === 'tied') await syncChangedPost(services, note.details.remote.uri);
  } else {
    await enqueueTasks(services, completeNoteTask, [{ input: note, host: hostOf(missing), userId: author.userId }]);
    if (hasType(activity, 'Update') && !note.question) await recheckPost(services, note.details.remote.uri);
  }
  return true;
};

/** The activity has only the id of its post. */
async function handleReference({ services, activity, known }: Incoming): Promise<boolean> {
  const uri = uriOf(activity['object']);
  if (known && uri !== undefined && haveSameOrigin(uri, known.uri))
    await (hasType(activity, 'Update') ? syncChangedPost(services, uri) : syncPosts(services, [uri]));
  return true;
}

/** The deletion is remembered even if its author is unknown, because the Create may still come. */
export const handleDelete: ActivityHandler = async ({ services, activity, actorUri, commandId }) => {
  const uri = uriOf(activity['object']);
  if (uri === undefined) return false;
  await recordRetraction(services.database, { actorUri, uri }, commandId);
  const author = await findActor(services.database, actorUri);
  if (author) await deleteObject(services, author, uri);
  return true;
};

/** NodeBB deletes a message with an Update whose object is a Tombstone. */
export function forTombstone(handle: ActivityHandler): ActivityHandler {
  return async (incoming) => hasType(documentOf(incoming.activity['object']), 'Tombstone') && handle(incoming);
}
