import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import type { ListId } from '../../../feeds/lists/events.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { AliasAdded } from './events.ts';

export type AccountAlias = Pick<AliasAdded, 'handle' | 'uri'>;

export interface Move {
  readonly sourceId: UserId;
  readonly targetId: UserId;
}

export function findAliases(db: Queryable, userId: UserId): Promise<readonly AccountAlias[]> {
  const text = `select handle, uri from ${live}.account_aliases where user_id = $1 order by place`;
  return db.query({ name: 'account-aliases', text, values: [userId] });
}

export async function hasRedirect(db: Queryable, userId: UserId): Promise<boolean> {
  const text = `select from ${live}.users where id = $1 and moved_to is not null`;
  return (await db.query({ name: 'has-redirect', text, values: [userId] })).length > 0;
}

/** The local users who follow, block or mute an account, or keep a note about it. */
export async function findAffectedUsers(db: Queryable, sourceId: UserId): Promise<UserId[]> {
  const text = `select id from ${live}.users where host is null and id in (
    select follower from ${live}.follows where followee = $1
    union all select follower from ${live}.follow_requests where followee = $1
    union all select blocker from ${live}.blocks where blocked = $1
    union all select muter from ${live}.mutes where muted = $1
    union all select user_id from ${live}.private_notes where other_id = $1)`;
  return (await db.query<{ id: UserId }>({ text, values: [sourceId] })).map(({ id }) => id);
}

export async function findListsWithMember(db: Queryable, ownerId: UserId, memberId: UserId): Promise<ListId[]> {
  const text = `select list_id from ${live}.list_members where owner_id = $1 and member_id = $2`;
  return (await db.query<{ list_id: ListId }>({ text, values: [ownerId, memberId] })).map((row) => row.list_id);
}

/** The last move from or to an account, if its cooldown has not ended. */
export async function findRecentMove(db: Queryable, userId: UserId): Promise<(Move & { readonly remainingMs: number }) | undefined> {
  const [move] = await db.query<Move & { remainingMs: number }>({
    text: `select source_id as "sourceId", target_id as "targetId", extract(epoch from expires_at - now())::float8 * 1000 as "remainingMs"
      from starling.federation_moves where $1 in (source_id, target_id) and expires_at > now() order by expires_at desc limit 1`,
    values: [userId],
  });
  return move;
}

export async function startCooldown(db: Queryable, { sourceId, targetId }: Move): Promise<void> {
  await db.query({
    text: `insert into starling.federation_moves values ($1, $2, now() + interval '${limits.moveCooldownMs} ms')
      on conflict (source_id) do update set target_id = excluded.target_id, expires_at = excluded.expires_at`,
    values: [sourceId, targetId],
  });
}
