import type { KeptTables } from '../../projections/migrate.ts';

/** No app is ever forgotten: clients keep their id and secret for good. What people allow an app is a session. */
export const oauthTables: KeptTables = {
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
  -- Tokens that stand for an app, and for no user.
  create table if not exists starling.app_tokens (
    token_hash bytea primary key,
    app_id text not null references starling.apps,
    scopes jsonb not null
  )`,
};
