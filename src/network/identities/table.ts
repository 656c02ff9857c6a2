import type { UserId } from '../../events/ids.ts';
import type { Session } from '../../projections/postgres/database.ts';
import { table } from '../../projections/tables/table.ts';
import { rowsOfUser } from '../accounts/table.ts';
import { live } from '../live-schema.ts';

/** Who people are at the identity provider. */
export const identities = table({
  name: 'identities',
  columns: { user_id: 'uuid not null', place: 'bigint not null', identity: 'text collate "C" not null' },
  key: ['user_id'],
  indexes: { identities_by_identity: '(identity)' },
  addedBy: { IdentityLinked: ({ identity }, { user }) => ({ user_id: user, identity }) },
  removedBy: { IdentityLinked: rowsOfUser, IdentityUnlinked: rowsOfUser, AccountDeleted: rowsOfUser },
});

/** Actors know nothing of each other, so somebody may link two accounts at the same moment. The first in the log counts. */
export async function findOwner(session: Session, identity: string): Promise<UserId | undefined> {
  const text = `select user_id from ${live}.identities where identity = $1 order by place limit 1`;
  return (await session.query<{ user_id: UserId }>({ text, values: [identity] }))[0]?.user_id;
}

export async function isLinked(session: Session, userId: UserId): Promise<boolean> {
  return (await session.query({ text: `select from ${live}.identities where user_id = $1`, values: [userId] })).length > 0;
}

/** Of the last application that was sent with this identity. */
export async function findApplicationState(session: Session, identity: string, now: number): Promise<string | undefined> {
  const text = `select state from starling.applications where command->>'identity' = $1 and expires_at > $2 order by created_at desc limit 1`;
  return (await session.query<{ state: string }>({ text, values: [identity, now] }))[0]?.state;
}
