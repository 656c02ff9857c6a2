import { findActor, findActorById } from '../../stores/actors/queries.ts';
import { recordRetraction } from '../../delivery/ledger/queries.ts';
import { findObject } from '../../stores/objects/queries.ts';
import { deleteObject, storeNote } from '../posts/store.ts';
import { hostOf } from '../../protocol/document.ts';
import { FetchFailed } from '../../protocol/fetch-failed.ts';
import { contextFor, type FederatingServices } from '../../server/services.ts';
import { enqueueTasks, type Task } from '../../delivery/tasks/task.ts';
import type { Note } from '../../protocol/vocabulary/note.ts';
import { createBudget, fetchReferences, signedByFollower, storeFetched } from './fetch-post.ts';

/** A reply waits for this many attempts to fetch its parent. */
const parentAttemptsMax = 3;

/** Stores a delivered post after the posts that it refers to. */
export const completeNoteTask: Task<Note> = {
  name: 'complete note',
  async run(services, note, attempt) {
    const author = await findActor(services.database, note.authorUri);
    if (author === undefined) return;
    const signer = note.audience === 'followers' ? await signedByFollower(services, author.userId) : {};
    await fetchReferences(services, note, createBudget(attempt >= parentAttemptsMax, signer));
    await storeNote(services, author, note, 'delivered');
  },
};

/** Brings a post up to date from its own server: creates, edits or deletes it. */
export const syncPostTask: Task<string> = {
  name: 'sync post',
  async run(services, uri) {
    const known = await findObject(services, uri);
    const post = known && (await contextFor(services, known.authorId).loaders.posts.load(known.id));
    const budget = createBudget(true, post?.restrictedTo ? await signedByFollower(services, post.author.id) : {});
    try {
      await storeFetched(services, await services.federation.client.fetchDocument(uri, budget), budget);
    } catch (error) {
      // Mastodon responds with 404 for a deleted post, but so it does for a restricted one. Status 403 means a suspended author.
      const isDeleted = error instanceof FetchFailed && (error.kind === 'gone' || (error.kind === 'missing' && !post?.restrictedTo));
      const author = post && isDeleted && (await findActorById(services.database, post.author.id));
      if (!author) throw error;
      await recordRetraction(services.database, { actorUri: author.uri, uri }, 'fetch');
      await deleteObject(services, author, uri);
    }
  },
};

export function syncPosts(services: FederatingServices, uris: readonly string[]): Promise<void> {
  const allowed = uris.filter((uri) => services.federation.client.allows(new URL(uri)));
  return enqueueTasks(
    services,
    syncPostTask,
    allowed.map((uri) => ({ input: uri, host: hostOf(uri) })),
  );
}
