import { hash } from 'node:crypto';
import type { GatewayContext } from '../../../gateway/context.ts';
import type { AppGrant } from '../../../gateway/sessions/sessions.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import { newSecret } from '../accounts/challenges.ts';
import { enforceAttemptLimit } from '../accounts/check-password.ts';
import { recordUse } from './idle-apps.ts';
import { restoreApp } from './outbox.ts';

/** An OAuth client. Its details are unverified: anyone can register an app under any name. */
export interface App {
  /** The `client_id`. It has 18 digits, because some clients parse every id as a number. */
  readonly id: string;
  readonly name: string;
  readonly website: string | null;
  readonly redirectUris: readonly string[];
  readonly scopes: readonly string[];
}

const hashSecret = (secret: string) => hash('sha256', secret, 'buffer');

/** @throws RATE_LIMITED */
export async function registerApp(context: GatewayContext, app: Omit<App, 'id'>): Promise<App & { readonly secret: string }> {
  const { attempts, database, random } = context.services;
  enforceAttemptLimit(await attempts.app(context.clientInfo.address));
  const id = String(10n ** 17n + (Buffer.from(random.bytes(8)).readBigUInt64BE() >> 5n));
  const secret = newSecret(context);
  await database.query({
    text: 'insert into starling.apps (id, secret_hash, name, website, redirect_uris, scopes, idle_since) values ($1, $2, $3, $4, $5, $6, now())',
    values: [id, hashSecret(secret), app.name, app.website, JSON.stringify(app.redirectUris), JSON.stringify(app.scopes)],
  });
  return { ...app, id, secret };
}

/** If `secret` is given, it must match. */
export async function findApp({ services }: GatewayContext, id: string, secret?: string): Promise<App | undefined> {
  if (!/^\d{18}$/.test(id)) return undefined;
  const app = await readApp(services.database, id, secret);
  if (app) return app;
  // A client that is told that it is unknown may discard its credentials, so a rebuild must cause a retryable error instead.
  await waitForLogTail(services);
  await restoreApp(services.database, id);
  return readApp(services.database, id, secret);
}

async function readApp(database: Queryable, id: string, secret: string | undefined): Promise<App | undefined> {
  const [app] = await database.query<App>({
    text: `with used as (${recordUse('apps', 'id = $1')})
      select id, name, website, redirect_uris as "redirectUris", scopes from starling.apps
      where id = $1 and ($2::bytea is null or secret_hash = $2)`,
    values: [id, secret === undefined ? null : hashSecret(secret)],
  });
  return app;
}

/**
 * Creates a client credentials token, which has no user.
 * @throws RATE_LIMITED
 */
export async function createAppToken(context: GatewayContext, { id, scopes }: AppGrant): Promise<string> {
  const { attempts, database } = context.services;
  enforceAttemptLimit(await attempts.app(context.clientInfo.address));
  const token = `sc_${newSecret(context)}`;
  await database.query({
    text: 'insert into starling.app_tokens values ($1, $2, $3)',
    values: [hashSecret(token), id, JSON.stringify(scopes)],
  });
  return token;
}

export async function findAppToken({ services }: Pick<GatewayContext, 'services'>, token: string): Promise<AppGrant | undefined> {
  const [grant] = await services.database.query<AppGrant>({
    text: `with token as (${recordUse('app_tokens', 'token_hash = $1')} returning app_id),
        app as (${recordUse('apps', 'id in (select app_id from token)')})
      select id, name, app_tokens.scopes from starling.app_tokens join starling.apps on id = app_id where token_hash = $1`,
    values: [hashSecret(token)],
  });
  return grant;
}

export async function revokeAppToken({ services }: GatewayContext, token: string): Promise<void> {
  await services.database.query({ text: 'delete from starling.app_tokens where token_hash = $1', values: [hashSecret(token)] });
}
