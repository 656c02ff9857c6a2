import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { RemoteActor } from '../../stores/actors/actor.ts';
import { findObject } from '../../stores/objects/queries.ts';
import { isLocalUri } from '../../protocol/local-uris.ts';
import type { FederatingServices } from '../../server/services.ts';
import { sharedLookup } from '../../server/shared-lookup.ts';
import type { Note } from '../../protocol/vocabulary/note.ts';
import { findLocalAddressees } from '../../stores/actors/mentions.ts';

const followersIn = (table: string): string =>
  `select from ${live}.${table} where followee = asked.author::uuid and followed_at <= asked.until::bigint`;
const findFollower = sharedLookup(
  'has-local-follower',
  ['author', 'until'],
  `${followersIn('follows')} union all ${followersIn('follow_requests')}`,
);

/**
 * Whether a local user has followed the author since before `time`. A pending follow counts, because the Accept may arrive after the first post.
 */
export async function hasLocalFollower(db: Queryable, author: UserId, time = Number.MAX_SAFE_INTEGER): Promise<boolean> {
  return (await findFollower(db, { author, until: String(time) })) !== undefined;
}

/** Whether a post addresses a local user, or refers to a local post. */
export async function addressesUs(services: FederatingServices, note: Note): Promise<boolean> {
  if ((await findLocalAddressees(services, note)).length > 0) return true;
  const isLocalPost = async (uri: string | undefined) =>
    uri !== undefined && isLocalUri(services.federation.origin, uri) && (await findObject(services, uri)) !== undefined;
  return note.audience !== 'direct' && ((await isLocalPost(note.parentUri)) || isLocalPost(note.quotedUri));
}

/** Anything else is dropped, so that no server can fill the log with what nobody here asked for. */
export async function concernsUs(services: FederatingServices, note: Note, author: RemoteActor | undefined): Promise<boolean> {
  if (note.audience === 'direct') return addressesUs(services, note);
  if ((author && (await hasLocalFollower(services.database, author.userId))) || (await addressesUs(services, note))) return true;
  return repliesToKnownPost(services, note);
}

/** Like `concernsUs`, but an edit of an old post that we never had must not make it appear as new. */
export async function isUpdateWanted(services: FederatingServices, note: Note, author: RemoteActor | undefined): Promise<boolean> {
  if ((await isExpected(services, note, author)) || (await findObject(services, note.details.remote.uri))) return true;
  return isRecent(services, note) && repliesToKnownPost(services, note);
}

async function repliesToKnownPost(services: FederatingServices, { audience, parentUri }: Note): Promise<boolean> {
  return ['public', 'unlisted'].includes(audience) && parentUri !== undefined && (await findObject(services, parentUri)) !== undefined;
}

const isRecent = ({ clock }: FederatingServices, { details }: Note): boolean =>
  clock.now() - details.remote.publishedAt! <= limits.federationRetryMs;

/** Whether a Create may still be on its way for a post that has arrived in another way. Such a post is treated as delivered. */
export async function isExpected(services: FederatingServices, note: Note, author: RemoteActor | undefined): Promise<boolean> {
  if (!isRecent(services, note)) return false;
  // Most servers state whole seconds.
  const time = note.details.remote.publishedAt! + 1_000;
  return (
    (author && note.audience !== 'direct' && (await hasLocalFollower(services.database, author.userId, time))) ||
    addressesUs(services, note)
  );
}
