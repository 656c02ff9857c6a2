import type { Queryable } from '../../../../projections/postgres/database.ts';
import { shortHash } from '../../stores/actors/commands.ts';
import type { ActivityRef, Subject } from './queries.ts';

// Misskey responds to the Undo of a follow with a Reject, which looks exactly like its removal of a follower. Each Undo therefore accounts
// for one such Reject, for a short time.

/** It includes Misskey's first retry, which comes after about a minute. */
const echoWindow = "interval '2 minutes'";

/** Call it for each attempt to deliver the Undo of `follow`. */
export async function expectEcho(db: Queryable, follow: ActivityRef, { userId, target }: Subject): Promise<void> {
  await db.query({
    text: `insert into starling.federation_ledger (user_id, kind, target, actor, activity, expires_at)
      values ($1, 'Echo', $2, $3, $4, now() + ${echoWindow}) on conflict (actor, activity) do update set expires_at = excluded.expires_at`,
    values: [userId, target, shortHash(follow.actorUri), shortHash(`echo ${follow.uri}`)],
  });
}

/** Returns whether the Reject that `by` identifies was expected. A duplicate gets the same result. */
export async function claimEcho(db: Queryable, { userId, target }: Subject, by: string): Promise<boolean> {
  const text = `update starling.federation_ledger set undone_by = $3 where (actor, activity) = (
    select actor, activity from starling.federation_ledger where user_id = $1 and kind = 'Echo' and target = $2
      and coalesce(undone_by = $3, expires_at > now()) order by undone_by nulls last limit 1 for update) returning 1`;
  return (await db.query({ text, values: [userId, target, by] })).length > 0;
}
