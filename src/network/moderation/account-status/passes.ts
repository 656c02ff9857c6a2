import { hash } from 'node:crypto';
import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';

// Suspended users get no session, so no other feature has to keep them out. Logging in gives them a *pass*, which only this feature accepts.

/** Replaces the user's previous pass. */
export async function storePass(db: Queryable, userId: UserId, pass: string): Promise<void> {
  await db.query({
    text: `insert into starling.passes select id, $2, sessions_from, now() + interval '1 hour' from ${live}.users where id = $1
      on conflict (user_id) do update set hash = excluded.hash, place = excluded.place, until = excluded.until`,
    values: [userId, hash('sha256', pass)],
  });
}

/** A pass is revoked by the end of the suspension, and by anything that revokes all sessions. */
export async function findPassOwner(db: Queryable, pass: string): Promise<UserId | undefined> {
  const [found] = await db.query<{ id: UserId }>({
    text: `select id from starling.passes join ${live}.absences using (user_id) join ${live}.users on id = user_id
      where hash = $1 and until > now() and passes.place = sessions_from and state = 'suspended'`,
    values: [hash('sha256', pass)],
  });
  return found?.id;
}
