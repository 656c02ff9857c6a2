import type { StateTableSql } from '../../../projections/migrate.ts';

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
