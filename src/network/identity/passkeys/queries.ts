import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { Passkey } from './events.ts';

/** Oldest first. */
export function findPasskeys(db: Queryable, userId: UserId): Promise<(Passkey & { createdAt: number })[]> {
  return db.query<Passkey & { createdAt: number }>({
    text: `select key_id as "keyId", credential_id as "credentialId", public_key as "publicKey", domain, name,
      created_at::float8 as "createdAt" from ${live}.passkeys where user_id = $1 order by place`,
    values: [userId],
  });
}

/** Returns a warning for each domain that has passkeys but does not match `publicUrl`. */
export async function passkeyDomainWarnings(db: Queryable, publicUrl: string): Promise<string[]> {
  const { hostname } = new URL(publicUrl);
  const others = await db.query<{ domain: string; count: string }>({
    text: `select domain, count(*) from ${live}.passkeys where domain <> $1 group by domain order by count desc, domain limit 10`,
    values: [hostname],
  });
  return others.map(
    ({ domain, count }) => `Passkeys created for ${domain} (${count}) do not work on ${hostname}. Their owners need another login method.`,
  );
}
