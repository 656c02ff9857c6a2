import type { UserId } from '../../events/ids.ts';
import { plainArray } from '../../projections/postgres/database.ts';
import type { Session } from '../../projections/postgres/database.ts';
import type { Language } from '../../texts/text.ts';
import { isEnded } from '../accounts/ended-sessions.ts';
import type { PushMessage } from './message.ts';
import type { Subscription } from './tables.ts';

/** After a day it is no news. */
export const pushLifeSeconds = 24 * 3_600;

export interface QueuedPush {
  readonly id: string;
  readonly userId: UserId;
  readonly subscription: Subscription;
  readonly place: string | null;
  readonly messages: Readonly<Record<Language, PushMessage>> | null;
}

const isOver = `(${isEnded} or sessions.expires_at <= extract(epoch from now()) * 1000)`;

export async function enqueue(database: Session, users: readonly UserId[], messages: Readonly<Record<string, PushMessage>>): Promise<void> {
  await database.query({
    text: `insert into starling.pushes (token_hash, messages)
      select token_hash, $2::json from starling.sessions join starling.push_subscriptions using (token_hash)
      where user_id = any($1::uuid[]) and not subscription ? 'app' for key share of push_subscriptions`,
    values: [plainArray(users), JSON.stringify(messages)],
  });
}

/** The oldest that is due, and not for a user of `except`. It is this gateway's for a minute. */
export async function leaseNext(database: Session, except: readonly UserId[]): Promise<QueuedPush | undefined> {
  const [found] = await database.query<QueuedPush>({
    name: 'lease-push',
    text: `with next as (
        select id, user_id, subscription from starling.pushes
        join starling.push_subscriptions using (token_hash) join starling.sessions using (token_hash)
        where due_at <= now() and user_id <> all($1::uuid[]) and not ${isOver}
        order by due_at, id limit 1 for update of pushes skip locked)
      update starling.pushes set due_at = now() + interval '1 minute' from next where pushes.id = next.id
      returning pushes.id, user_id as "userId", subscription, place, messages`,
    values: [plainArray(except)],
  });
  return found;
}

export async function finish(database: Session, { id }: QueuedPush): Promise<void> {
  await database.query({ name: 'finish-push', text: 'delete from starling.pushes where id = $1', values: [id] });
}

/** For a second, twice as long each time up to about an hour, and at least as long as the service asks. */
export async function postpone(database: Session, { id }: QueuedPush, seconds = 0): Promise<void> {
  await database.query({
    text: `update starling.pushes set attempts = attempts + 1,
      due_at = now() + greatest(2 ^ least(attempts, 12), $2::float8) * interval '1 second' where id = $1`,
    values: [id, Math.min(seconds, pushLifeSeconds)],
  });
}

/** Unless the session has another one by now. */
export async function endSubscriptionOf(database: Session, { subscription }: QueuedPush): Promise<void> {
  await database.query({
    text: `delete from starling.push_subscriptions where subscription->>'auth' = $1 and subscription->>'endpoint' = $2`,
    values: [subscription.auth, subscription.endpoint],
  });
}

/** Deletes old pushes, and subscriptions whose session only the log has ended. */
export async function cleanUp(database: Session): Promise<void> {
  await database.query({ text: `delete from starling.pushes where created_at < now() - interval '${pushLifeSeconds} seconds'` });
  await database.query({
    text: `delete from starling.push_subscriptions mine using starling.sessions where sessions.token_hash = mine.token_hash and ${isOver}`,
  });
}
