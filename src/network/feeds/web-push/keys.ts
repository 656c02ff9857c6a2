import type { Session } from '../../../projections/postgres/database.ts';

/** Of VAPID (RFC 8292), in base64url. */
export interface PushKeys {
  readonly publicKey: string;
  readonly privateKey: string;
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
