import type { Queryable } from '../../../projections/postgres/database.ts';
import type { Language } from '../../../i18n/text.ts';

export interface Subscription {
  readonly endpoint: string;
  readonly p256dh: string;
  readonly auth: string;
  readonly mentions: boolean;
  readonly answers: boolean;
  readonly messages: boolean;
  /** Absent in a subscription from an earlier release. */
  readonly channels?: boolean;
  /** Likewise. */
  readonly threads?: boolean;
  readonly language: Language;
  /** The site's public URL, as the device sees it. */
  readonly site: string;
  /** Set for a Mastodon app. It replaces `mentions`, `answers` (replies) and `messages`. */
  readonly app?: AppAlerts;
}

export interface AppAlerts {
  /** Mastodon notification types. */
  readonly types: readonly string[];
  readonly policy: 'all' | 'followed' | 'follower' | 'none';
  /** True for RFC 8291 encryption. False for the earlier draft, which most apps still expect. */
  readonly standard: boolean;
  /** The app's access token, encrypted with the site key. */
  readonly sealedToken?: string | undefined;
}

/**
 * A browser's subscription belongs to one session, so it is removed from any earlier session. An app may use the same keys for several
 * accounts.
 */
export async function saveSubscription(database: Queryable, sessionId: string, subscription: Subscription): Promise<void> {
  await database.query({
    text: `with former as (delete from starling.push_subscriptions where subscription->>'auth' = $3 and token_hash <> $1 and not subscription ? 'app')
      insert into starling.push_subscriptions select token_hash, $2::jsonb from starling.sessions where token_hash = $1 for key share
      on conflict (token_hash) do update set subscription = excluded.subscription`,
    values: [Buffer.from(sessionId, 'base64url'), JSON.stringify(subscription), subscription.auth],
  });
}

export async function saveSealedToken(database: Queryable, sessionId: string, sealedToken: string): Promise<void> {
  await database.query({
    text: `update starling.push_subscriptions set subscription = jsonb_set(subscription, '{app,sealedToken}', to_jsonb($2::text)) where token_hash = $1`,
    values: [Buffer.from(sessionId, 'base64url'), sealedToken],
  });
}

export async function deleteSubscription(database: Queryable, sessionId: string): Promise<void> {
  await database.query({
    text: 'delete from starling.push_subscriptions where token_hash = $1',
    values: [Buffer.from(sessionId, 'base64url')],
  });
}

export type AppSubscription = Subscription & { readonly app: AppAlerts };

export async function findAppSubscription(db: Queryable, sessionId: string): Promise<AppSubscription | undefined> {
  const [row] = await db.query<{ subscription: AppSubscription }>({
    text: `select subscription from starling.push_subscriptions where token_hash = $1 and subscription ? 'app'`,
    values: [Buffer.from(sessionId, 'base64url')],
  });
  return row?.subscription;
}
