import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import { isInactive } from '../../visibility/accounts-sql.ts';

interface Subscriber {
  readonly isActive: boolean;
  readonly includesChannels: boolean;
}

/** Undefined unless the user has turned digests on. */
export async function findSubscriber(db: Queryable, userId: UserId): Promise<Subscriber | undefined> {
  const text = `select not ${isInactive('$1')} as "isActive", includes_channels as "includesChannels"
    from ${live}.digest_subscribers where user_id = $1`;
  return (await db.query<Subscriber>({ text, values: [userId] }))[0];
}

export async function hasDueDigests(db: Queryable): Promise<boolean> {
  const text = 'select from starling.digests where due_at <= now() and expires_at > now() limit 1';
  return (await db.query({ name: 'due-digests', text })).length > 0;
}
