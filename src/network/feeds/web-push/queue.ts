import type { UserId } from '../../../events/ids.ts';
import { positionParameter, type Position } from '../../../events/position.ts';
import { limits } from '../../../config/limits.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import type { Language } from '../../../i18n/text.ts';
import { isRevoked } from '../../identity/accounts/ended-sessions.ts';
import type { QueueDefinition } from '../../instance/delivery/queue.ts';
import type { PushMessage } from '../../model/ports/push-notifier.ts';
import type { Subscription } from './subscriptions.ts';

/** Undelivered notifications are dropped after a day. */
export const pushTtlSeconds = 24 * 3_600;
export const pushTimeoutMs = 10_000;

export interface QueuedPush {
  readonly tokenHash: Buffer;
  readonly userId: UserId;
  readonly subscription: Subscription;
  readonly place: string | null;
  readonly messages: Readonly<Record<Language, PushMessage>> | null;
  /** Set for a reminder. */
  readonly series: string | null;
}

const hasSessionEnded = `(${isRevoked} or sessions.expires_at <= extract(epoch from now()) * 1000)`;
const isExpired = `job.created_at < now() - interval '${pushTtlSeconds} seconds'`;

export const hasDevice = (user: string): string =>
  `exists (select from starling.sessions join starling.push_subscriptions using (token_hash) where sessions.user_id = ${user})`;

export const pushQueue: QueueDefinition = {
  name: 'push',
  table: 'starling.pushes',
  joins: 'join starling.push_subscriptions using (token_hash) join starling.sessions using (token_hash)',
  columns: 'token_hash as "tokenHash", user_id as "userId", subscription, job.place, messages, series',
  deliverable: `not ${isExpired} and not ${hasSessionEnded}`,
  // Backoff applies per subscription, not per host: services throttle single devices, and one user must not be able to pause a service for
  // everyone.
  destination: `encode(sha256(token_hash || convert_to(subscription->>'endpoint', 'UTF8')), 'hex')`,
  lane: 'user_id::text',
  orderBy: 'job.due_at, job.id',
  backoffMsMax: limits.pushBackoffMsMax,
};

export async function enqueue(
  database: Queryable,
  users: readonly UserId[],
  messages: Readonly<Record<string, PushMessage>>,
): Promise<void> {
  await database.query({
    text: `insert into starling.pushes (token_hash, messages)
      select token_hash, $2::json from starling.sessions join starling.push_subscriptions using (token_hash)
      where user_id = any($1::uuid[]) and not subscription ? 'app' for key share of push_subscriptions`,
    values: [plainArray(users), JSON.stringify(messages)],
  });
}

/** Does nothing if the session has replaced the subscription since. */
export async function deleteFailedSubscription(database: Queryable, { subscription }: QueuedPush): Promise<void> {
  await database.query({
    text: `delete from starling.push_subscriptions where subscription->>'auth' = $1 and subscription->>'endpoint' = $2`,
    values: [subscription.auth, subscription.endpoint],
  });
}

/** Deletes expired notifications, and the subscriptions of revoked or expired sessions. Returns the number of expired notifications. */
export async function cleanUp(database: Queryable): Promise<number> {
  const expired = await database.query({ text: `delete from starling.pushes job where ${isExpired} returning 1` });
  await database.query({
    text: `delete from starling.push_subscriptions mine using starling.sessions where sessions.token_hash = mine.token_hash and ${hasSessionEnded}`,
  });
  return expired.length;
}

/** Empties the queue, and skips the events up to `tail` that have not been queued yet. */
export async function discardPushes(database: Queryable, tail: Position): Promise<void> {
  await database.query({
    text: 'insert into starling.push_checkpoints values ($1, $2) on conflict (log_id) do update set place = excluded.place',
    values: [tail.logId, positionParameter(tail)],
  });
  await database.query({ text: 'delete from starling.pushes' });
}

export async function hasSubscriptions(database: Queryable): Promise<boolean> {
  return (await database.query({ name: 'has-push-subscriptions', text: 'select from starling.push_subscriptions limit 1' })).length > 0;
}
