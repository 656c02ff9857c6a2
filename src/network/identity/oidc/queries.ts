import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';

/** Earlier releases could link one identity to several accounts. The first in the log owns it. */
export async function findOwner(db: Queryable, identity: string): Promise<UserId | undefined> {
  const text = `select user_id from ${live}.identities where identity = $1 order by place limit 1`;
  return (await db.query<{ user_id: UserId }>({ text, values: [identity] }))[0]?.user_id;
}

/** `duplicate`: the user has linked an identity that another account owns. */
export async function findLinkState(db: Queryable, userId: UserId): Promise<'unlinked' | 'linked' | 'duplicate'> {
  const text = `select identity from ${live}.identities where user_id = $1`;
  const [link] = await db.query<{ identity: string }>({ text, values: [userId] });
  if (link === undefined) return 'unlinked';
  return (await findOwner(db, link.identity)) === userId ? 'linked' : 'duplicate';
}
