import { readModelTable } from '../../model/table.ts';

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
