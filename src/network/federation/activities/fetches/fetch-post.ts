import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { isInactive } from '../../../visibility/accounts-sql.ts';
import { resolveActor } from '../../stores/actors/resolve.ts';
import { findObject } from '../../stores/objects/queries.ts';
import { isExpected } from '../posts/relevance.ts';
import { deleteIfTombstone, storeNote } from '../posts/store.ts';
import type { FetchOptions } from '../../protocol/client.ts';
import type { Document } from '../../protocol/document.ts';
import { actorUri } from '../../protocol/local-uris.ts';
import type { FederatingServices } from '../../server/services.ts';
import { ignoreFetchFailure, isTemporary } from '../../delivery/tasks/task.ts';
import { isPost, readAuthor, readNote, type Note } from '../../protocol/vocabulary/note.ts';
import { savePostCounts } from '../../stores/remote-content/save-counts.ts';
import { withKnownAudience } from './unaddressed.ts';
import type { AccountKey } from '../../../../platform/handle.ts';

/** The posts that one task or search may still fetch. It also ends cycles. */
export interface Budget extends FetchOptions {
  remaining: number;
  /** A parent or quoted post whose server does not respond is skipped instead of throwing. */
  readonly skipsUnavailable: boolean;
}

export function createBudget(skipsUnavailable: boolean, options: FetchOptions = {}): Budget {
  return { ...options, remaining: limits.remoteAncestorsMax, skipsUnavailable };
}

/**
 * Returns the id of a post, and fetches it if it is unknown.
 * @throws {FetchFailed}
 */
export async function fetchPost(services: FederatingServices, uri: string, budget: Budget): Promise<PostId | undefined> {
  const known = await findObject(services, uri);
  if (known || budget.remaining <= 0) return known?.id;
  budget.remaining -= 1;
  return storeFetched(services, await services.federation.client.fetchDocument(uri, budget), budget);
}

/** Stores a post that came from its own server. */
export async function storeFetched(services: FederatingServices, served: Document, budget: Budget): Promise<PostId | undefined> {
  if (await deleteIfTombstone(services, served)) return undefined;
  const document = isPost(served) ? await withKnownAudience(services, served) : served;
  const authorUri = isPost(document) ? readAuthor(document) : undefined;
  const author = authorUri === undefined ? undefined : await resolveActor(services, authorUri);
  // A redirect must not attribute the post to someone else.
  if (author === undefined || author.uri !== authorUri) return undefined;
  const note = readNote(document, { origin: services.federation.origin, followersUri: author.followersUri, now: services.clock.now() });
  if (note === undefined || note.audience === 'direct') return undefined;
  await fetchReferences(services, note, budget);
  await storeNote(services, author, { ...note, isFetched: true }, (await isExpected(services, note, author)) ? 'delivered' : 'fetched');
  const stored = await findObject(services, note.details.remote.uri);
  if (stored?.authorId === author.userId) await savePostCounts(services.database, stored, document);
  return stored?.id;
}

/** Ancestors are stored before their replies, so that each reply joins the right thread and meets its reply controls. */
export async function fetchReferences(services: FederatingServices, note: Note, budget: Budget): Promise<void> {
  for (const uri of await findMissingReferences(services, note)) {
    await fetchPost(services, uri, budget).catch((error: unknown) => {
      if (isTemporary(error) && !budget.skipsUnavailable) throw error;
      ignoreFetchFailure(error);
    });
  }
}

export async function findMissingReferences(services: FederatingServices, { audience, parentUri, quotedUri }: Note): Promise<string[]> {
  const missing: string[] = [];
  for (const uri of audience === 'direct' ? [] : [parentUri, quotedUri])
    if (uri !== undefined && services.federation.client.allows(new URL(uri)) && !(await findObject(services, uri))) missing.push(uri);
  return missing;
}

/** A followers-only post is served only to a request that a follower has signed. */
export async function signedByFollower({ database, federation }: FederatingServices, author: UserId): Promise<FetchOptions> {
  const text = `select user_key as key from ${live}.follows join ${live}.users on users.id = follower where followee = $1 and not ${isInactive('users.id')} limit 1`;
  const [follower] = await database.query<{ key: AccountKey }>({ text, values: [author] });
  return follower ? { signedBy: actorUri(federation.origin, follower.key) } : {};
}
