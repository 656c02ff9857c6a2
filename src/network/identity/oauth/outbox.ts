import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import { recordOrDefer, type OutboxPorts } from '../../model/outbox-relay.ts';
import type { UnrecordedRows } from '../../model/unrecorded-rows/unrecorded-rows.ts';
import { appStreamOf, type AppAuthorized } from './events.ts';

// Anyone can register an app, so only permanent apps are recorded in the log (see `outbox-relay.ts`). The row in `starling.apps` stays,
// because tokens reference it. An app never changes, so the row and the event cannot disagree.

export const unrecordedApps: UnrecordedRows<OutboxPorts> = {
  description: 'authorized apps',
  // Version 0.2.0 authorized apps without making them permanent, so only the session shows it.
  selectKeys: `select id as key from starling.apps where recorded is null
    and (idle_since is null or exists (select from starling.sessions where app is not null and app->>'id' = apps.id))`,
  record: recordApp,
  clear: `update starling.apps set recorded = true, idle_since = null where id = any($1) and id in (select id from ${live}.authorized_apps)`,
};

/** Call this when a user authorizes the app. */
export async function makeAppPermanent(ports: OutboxPorts, id: string): Promise<void> {
  await ports.database.query({ text: 'update starling.apps set idle_since = null where id = $1 and idle_since is not null', values: [id] });
  await recordOrDefer(ports, () => recordApp(ports, id));
}

/** Recreates the row of a recorded app, which is missing after the database was lost. */
export async function restoreApp(database: Queryable, id: string): Promise<void> {
  await database.query({
    text: `insert into starling.apps (id, secret_hash, name, website, redirect_uris, scopes, recorded)
      select id, decode(secret_hash, 'hex'), name, website, redirect_uris::jsonb, scopes::jsonb, true from ${live}.authorized_apps where id = $1
      on conflict do nothing`,
    values: [id],
  });
}

async function recordApp({ database, outboxRelay }: OutboxPorts, id: string): Promise<void> {
  const [app] = await database.query<Omit<AppAuthorized, 'type'>>({
    text: `select id as "appId", encode(secret_hash, 'hex') as "secretHash", name, website, redirect_uris as "redirectUris", scopes
      from starling.apps where id = $1 and not exists (select from ${live}.authorized_apps where id = $1)`,
    values: [id],
  });
  if (app === undefined) return;
  await outboxRelay.append(appStreamOf(id), 'no-stream', [{ type: 'AppAuthorized', ...app }]);
  await database.query({ text: 'update starling.apps set recorded = true, idle_since = null where id = $1', values: [id] });
}
