import { hash } from 'node:crypto';
import { deriveTimedId, type UserId } from '../../../../events/ids.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { undatedPostTime, type PostId } from '../../../model/values/post-id.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { shortHash } from '../actors/commands.ts';
import { objectUri, parseObjectUri } from '../../protocol/local-uris.ts';
import type { FederatingServices } from '../../server/services.ts';
import { isKeptLocal } from './kept-local.ts';
import { hasCustomAudience } from '../../../model/values/audience.ts';

/** A post or a direct message, whoever may see it. */
export interface KnownObject {
  readonly id: PostId;
  readonly authorId: UserId;
  readonly isMessage: boolean;
  readonly updatedAt: number | null;
}

/**
 * Derives the id of a remote post or message, so that a duplicate arrives at the same one. The author is part of it: their actor then keeps
 * the id unique, even if two accounts claim one URI.
 */
export function remoteObjectId(authorId: UserId, uri: string): PostId {
  return deriveTimedId(undatedPostTime, hash('sha256', `${authorId} ${uri}`, 'buffer')) as PostId;
}

/** Oldest first. */
export function findRemoteObjects(db: Queryable, uri: string): Promise<readonly KnownObject[]> {
  const text = `select id, author_id as "authorId", is_message as "isMessage", updated_at::float8 as "updatedAt"
    from ${live}.remote_objects where uri_hash = $1 order by place`;
  return db.query({ name: 'remote-objects', text, values: [shortHash(uri)] });
}

/** Looks up a local or remote URI, and waits for the read model before it gives up. */
export async function findObject(services: FederatingServices, uri: string): Promise<KnownObject | undefined> {
  const localId = parseObjectUri(services.federation.origin, uri);
  const find = async (): Promise<KnownObject | undefined> =>
    (await (localId ? findLocalObjects(services.database, localId) : findRemoteObjects(services.database, uri)))[0];
  return (await find()) ?? waitForLogTail(services).then(find);
}

function findLocalObjects(db: Queryable, id: string): Promise<readonly KnownObject[]> {
  const text = `select id, author_id as "authorId", false as "isMessage", null as "updatedAt" from ${live}.posts where id = $1 and not ${hasCustomAudience('posts')}
    union all select id, sender, true, null from ${live}.messages where id = $1`;
  return db.query({ name: 'local-objects', text, values: [id] });
}

/** Returns undefined for an object that is kept local. A remote one that has been deleted gets a local URI that leads nowhere. */
export async function findObjectUri({ database, federation }: FederatingServices, id: string): Promise<string | undefined> {
  const [row] = await database.query<{ uri: string }>({
    name: 'remote-object-uri',
    text: `select uri from ${live}.remote_objects where id = $1`,
    values: [id],
  });
  return row?.uri ?? ((await isKeptLocal(database, id)) ? undefined : objectUri(federation.origin, id));
}
