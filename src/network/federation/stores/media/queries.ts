import type { UserId } from '../../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../../projections/postgres/database.ts';
import type { Access } from '../../../instance/media/uploads.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { isInactive } from '../../../visibility/accounts-sql.ts';
import type { RemoteClip, RemoteImagePurpose } from './table.ts';

export interface RemoteImage {
  readonly id: string;
  readonly source: string;
  readonly purpose: RemoteImagePurpose;
  readonly clip: RemoteClip | null;
  readonly access: Access;
  readonly owner: UserId;
  /** The owner's server, and the domain in their handle. The file can be on a third host. */
  readonly server: string;
  readonly domain: string;
}

/** Returns one result per id, in order. */
export async function findRemoteImages(db: Queryable, ids: readonly string[]): Promise<(RemoteImage | undefined)[]> {
  const rows = await db.query<RemoteImage>({
    name: 'remote-images',
    text: `select distinct on (images.id) images.id, source, purpose, clip::json, owner, server, users.host as domain,
        case when ${isInactive('images.owner')} then 'none' when is_public then 'public' else 'signed' end as access
      from ${live}.remote_images images join ${live}.remote_actors on user_id = owner join ${live}.users on users.id = owner
      where images.id = any($1::text[]) order by images.id, images.place, purpose`,
    values: [plainArray(ids)],
  });
  const byId = new Map(rows.map((row) => [row.id, row]));
  return ids.map((id) => byId.get(id));
}
