import type { UserId } from '../../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { isInactive } from '../../../visibility/accounts-sql.ts';
import { sharedLookup } from '../../server/shared-lookup.ts';
import type { RemoteActor } from './actor.ts';
import { shortHash } from './commands.ts';

const selectActors = `select user_id as "userId", handle, uri, inbox, shared_inbox as "sharedInbox", followers_uri as "followersUri",
    featured_uri as "featuredUri", keys::json, ${isInactive('users.id')} as "isSuspended",
    is_suspended_at_home as "isSuspendedAtHome", current_address as address, last_update::json as "lastUpdate",
    (select cutoffs from starling.federation_cutoffs stated where stated.user_id = users.id)
  from ${live}.remote_actors join ${live}.users on users.id = user_id`;

const actorByUri = sharedLookup<RemoteActor, 'hash'>(
  'remote-actor',
  ['hash'],
  `${selectActors} where uri_hash = asked.hash order by users.place`,
);

/** Returns undefined if the account is unknown or deleted. If a race has created two accounts for one URI, the first counts. */
export function findActor(db: Queryable, uri: string): Promise<RemoteActor | undefined> {
  return actorByUri(db, { hash: shortHash(uri) });
}

/** Leaves out local and deleted users. */
export async function findActorsById(db: Queryable, ids: readonly UserId[]): Promise<readonly RemoteActor[]> {
  if (ids.length === 0) return [];
  return db.query<RemoteActor>({
    name: 'remote-actors',
    text: `${selectActors} where user_id = any($1::uuid[])`,
    values: [plainArray(ids)],
  });
}

export async function findActorById(db: Queryable, id: UserId): Promise<RemoteActor | undefined> {
  return (await findActorsById(db, [id]))[0];
}
