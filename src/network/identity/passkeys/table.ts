import { readModelTable } from '../../model/declarations/table.ts';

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
  // The key includes the user because clients can submit any credential id, and must not be able to collide with another user's.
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
