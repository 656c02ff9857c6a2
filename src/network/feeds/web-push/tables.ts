import type { StateTableSql } from '../../../projections/migrate.ts';
import type { Session } from '../../../projections/postgres/database.ts';
import type { Language } from '../../../i18n/text.ts';

/** A backup has the keys, and the subscriptions of apps: it must not push again, and a page renews its subscription whenever it starts. */
export const webPushTables: StateTableSql = {
  name: 'Web Push',
  schema: 'starling',
  sql: `
create table if not exists starling.push_keys (
  single boolean primary key default true check (single),
  keys json not null);
create table if not exists starling.push_checkpoints (
  log_id text primary key,
  place bigint not null);
create table if not exists starling.push_subscriptions (
  token_hash bytea primary key references starling.sessions on delete cascade,
  subscription jsonb not null);
create index if not exists push_subscriptions_by_secret on starling.push_subscriptions ((subscription->>'auth'));
create table if not exists starling.pushes (
  id bigint generated always as identity primary key,
  token_hash bytea not null references starling.push_subscriptions on delete cascade,
  -- Either the place of a post that may notify, or a message in each language.
  place bigint,
  messages json,
  attempts integer not null default 0,
  -- While a gateway sends it, the end of the lease.
  due_at timestamptz not null default now(),
  created_at timestamptz not null default now());
create index if not exists pushes_by_time on starling.pushes (due_at, id);
create index if not exists pushes_of_session on starling.pushes (token_hash);`,
};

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

/** Of VAPID (RFC 8292), in base64url. */
export interface PushKeys {
  readonly publicKey: string;
  readonly privateKey: string;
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

/** The pair of whichever gateway needed one first. */
export async function readKeys(database: Session, make: () => Promise<PushKeys>): Promise<PushKeys> {
  const [found] = await database.query<{ keys: PushKeys }>({ name: 'push-keys', text: 'select keys from starling.push_keys' });
  if (found) return found.keys;
  await database.query({
    text: 'insert into starling.push_keys (keys) values ($1) on conflict do nothing',
    values: [JSON.stringify(await make())],
  });
  return readKeys(database, make);
}

export type AppSubscription = Subscription & { readonly app: AppAlerts };

export async function findAppSubscription(session: Session, sessionId: string): Promise<AppSubscription | undefined> {
  const [row] = await session.query<{ subscription: AppSubscription }>({
    text: `select subscription from starling.push_subscriptions where token_hash = $1 and subscription ? 'app'`,
    values: [Buffer.from(sessionId, 'base64url')],
  });
  return row?.subscription;
}
