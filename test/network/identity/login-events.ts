import { noPassword } from '../../../src/network/identity/accounts/login-methods.ts';

// The last login method cannot be removed, so the tests of each method need the events of the others.

export const passkeyAdded = {
  type: 'PasskeyAdded',
  keyId: 'phone',
  credentialId: 'credential',
  publicKey: 'key',
  domain: 'example.org',
  name: 'Phone',
} as const;
export const passkeyRemoved = { type: 'PasskeyRemoved', keyId: passkeyAdded.keyId } as const;
export const identityLinked = { type: 'IdentityLinked', identity: 'identity' } as const;
export const identityUnlinked = { type: 'IdentityUnlinked' } as const;
export const passwordRemoved = { type: 'PasswordChanged', passwordHash: noPassword, keptSession: 'session' } as const;
