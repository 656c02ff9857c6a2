import type { Session } from '../../../projections/postgres/database.ts';
import type { Language } from '../../../i18n/text.ts';

export interface Subscription {
  readonly endpoint: string;
  readonly p256dh: string;
  readonly auth: string;
  readonly mentions: boolean;
  readonly answers: boolean;
  readonly messages: boolean;
  readonly language: Language;
  /** Our address, as that device knows it. */
  readonly site: string;
  /** Of a Mastodon app, in place of the three choices above. */
  readonly app?: AppAlerts;
}

export interface AppAlerts {
  /** Mastodon's types of notifications. */
  readonly types: readonly string[];
  readonly policy: 'all' | 'followed' | 'follower' | 'none';
  /** Encrypted as RFC 8291 says. Otherwise as its draft did, which most apps still expect. */
  readonly standard: boolean;
  /** The app's access token, encrypted with the site key. */
  readonly sealedToken?: string | undefined;
}

/** A browser is told for one session: who had it before is told no more. An app may have the same keys for several accounts. */
export async function saveSubscription(database: Session, sessionId: string, subscription: Subscription): Promise<void> {
  await database.query({
    text: `with former as (delete from starling.push_subscriptions where subscription->>'auth' = $3 and token_hash <> $1 and not subscription ? 'app')
      insert into starling.push_subscriptions select token_hash, $2::jsonb from starling.sessions where token_hash = $1 for key share
      on conflict (token_hash) do update set subscription = excluded.subscription`,
    values: [Buffer.from(sessionId, 'base64url'), JSON.stringify(subscription), subscription.auth],
  });
}

export async function saveSealedToken(database: Session, sessionId: string, sealedToken: string): Promise<void> {
  await database.query({
    text: `update starling.push_subscriptions set subscription = jsonb_set(subscription, '{app,sealedToken}', to_jsonb($2::text)) where token_hash = $1`,
    values: [Buffer.from(sessionId, 'base64url'), sealedToken],
  });
}

export async function deleteSubscription(database: Session, sessionId: string): Promise<void> {
  await database.query({
    text: 'delete from starling.push_subscriptions where token_hash = $1',
    values: [Buffer.from(sessionId, 'base64url')],
  });
}

export type AppSubscription = Subscription & { readonly app: AppAlerts };

export async function findAppSubscription(session: Session, sessionId: string): Promise<AppSubscription | undefined> {
  const [row] = await session.query<{ subscription: AppSubscription }>({
    text: `select subscription from starling.push_subscriptions where token_hash = $1 and subscription ? 'app'`,
    values: [Buffer.from(sessionId, 'base64url')],
  });
  return row?.subscription;
}
