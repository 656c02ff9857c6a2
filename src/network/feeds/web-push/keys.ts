import type { Queryable } from '../../../projections/postgres/database.ts';

/** A VAPID key pair (RFC 8292), in base64url. */
export interface PushKeys {
  readonly publicKey: string;
  readonly privateKey: string;
}

/** Returns the site's key pair, generating it on first use. If gateways race, the first insert wins. */
export async function readKeys(database: Queryable, generate: () => Promise<PushKeys>): Promise<PushKeys> {
  const [found] = await database.query<{ keys: PushKeys }>({ name: 'push-keys', text: 'select keys from starling.push_keys' });
  if (found) return found.keys;
  await database.query({
    text: 'insert into starling.push_keys (keys) values ($1) on conflict do nothing',
    values: [JSON.stringify(await generate())],
  });
  return readKeys(database, generate);
}
