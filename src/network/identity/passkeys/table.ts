import type { UserId } from '../../../events/ids.ts';
import type { Session } from '../../../projections/postgres/database.ts';
import { readModelTable } from '../../model/table.ts';
import { live } from '../../model/live-schema.ts';
import type { Passkey } from './events.ts';

export const passkeys = readModelTable({
  name: 'passkeys',
  columns: {
    user_id: 'uuid not null',
    place: 'bigint not null',
    created_at: 'bigint not null',
    key_id: 'text collate "C" not null',
    credential_id: 'text not null',
    public_key: 'text not null',
    domain: 'text not null',
    name: 'text not null',
  },
  // With the user, since a client can claim any id: that of somebody else must not get in their way.
  key: ['user_id', 'key_id'],
  addedBy: {
    PasskeyAdded: ({ keyId, credentialId, publicKey, domain, name }, { user, time }) => ({
      user_id: user,
      created_at: time,
      key_id: keyId,
      credential_id: credentialId,
      public_key: publicKey,
      domain,
      name,
    }),
  },
  removedBy: { PasskeyRemoved: ({ keyId }, { user }) => ({ user_id: user, key_id: keyId }) },
  onAccountDeletion: { deleteBy: ['user_id'] },
});

/** The oldest first. */
export function findPasskeys(session: Session, userId: UserId) {
  return session.query<Passkey & { createdAt: number }>({
    text: `select key_id as "keyId", credential_id as "credentialId", public_key as "publicKey", domain, name,
      created_at::float8 as "createdAt" from ${live}.passkeys where user_id = $1 order by place`,
    values: [userId],
  });
}

/** A sentence for each domain with passkeys that `publicUrl` does not name. */
export async function warningsOfPasskeys(session: Session, publicUrl: string): Promise<string[]> {
  const { hostname } = new URL(publicUrl);
  const others = await session.query<{ domain: string; count: string }>({
    text: `select domain, count(*) from ${live}.passkeys where domain <> $1 group by domain order by count desc, domain limit 10`,
    values: [hostname],
  });
  return others.map(
    ({ domain, count }) => `Passkeys made for ${domain} (${count}) do not work at ${hostname}: their owners need another way in.`,
  );
}
