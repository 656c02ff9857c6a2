import type { StateTableSql } from '../../../projections/migrate-schema.ts';
import { readModelTable } from '../../model/declarations/table.ts';

export const authorizedApps = readModelTable({
  name: 'authorized_apps',
  columns: {
    id: 'text not null',
    place: 'bigint not null',
    secret_hash: 'text not null',
    name: 'text not null',
    website: 'text',
    // `redirect_uris` and `scopes` contain JSON.
    redirect_uris: 'text not null',
    scopes: 'text not null',
  },
  key: ['id'],
  readsSystemStreams: true,
  addedBy: {
    AppAuthorized: ({ appId, secretHash, name, website, redirectUris, scopes }) => ({
      id: appId,
      secret_hash: secretHash,
      name,
      website,
      redirect_uris: JSON.stringify(redirectUris),
      scopes: JSON.stringify(scopes),
    }),
  },
  onAccountDeletion: { keepBecause: 'apps belong to no user' },
});

/** Registered apps; `idle-apps.ts` says how long they are kept. A user's authorization of an app is a session. */
export const oauthTables: StateTableSql = {
  name: 'OAuth',
  schema: 'starling',
  sql: `
  create table if not exists starling.apps (
    id text primary key,
    secret_hash bytea not null,
    name text not null,
    website text,
    redirect_uris jsonb not null,
    scopes jsonb not null
  );
  -- Client credentials tokens, which have no user.
  create table if not exists starling.app_tokens (
    token_hash bytea primary key,
    app_id text not null references starling.apps,
    scopes jsonb not null
  )`,
};

export const idleAppColumns: StateTableSql = {
  name: 'last use of apps',
  schema: 'starling',
  sql: `
  -- Null for a permanent app: a user has authorized it, or an earlier release registered it and its history is unknown.
  alter table starling.apps add column if not exists idle_since timestamptz;
  alter table starling.app_tokens add column if not exists idle_since timestamptz default now();
  create index if not exists apps_by_last_use on starling.apps (idle_since);
  create index if not exists app_tokens_by_last_use on starling.app_tokens (idle_since);
  create index if not exists app_tokens_of_app on starling.app_tokens (app_id)`,
};

export const appOutbox: StateTableSql = {
  name: 'outbox of apps',
  schema: 'starling',
  sql: `
  -- True once the app is in the log, and null before.
  alter table starling.apps add column if not exists recorded boolean;
  create index if not exists sessions_by_app on starling.sessions ((app->>'id')) where app is not null`,
};

export const codeRedemptionsTable: StateTableSql = {
  name: 'redeemed authorization codes',
  schema: 'starling',
  sql: `
  create table if not exists starling.code_redemptions (
    key bytea primary key,
    session_id text,
    reused boolean not null default false,
    expires_at timestamptz not null
  )`,
};
