import { accept, parseString, reject, storableText, type EventHandlers } from '../../../actors/decider.ts';
import { limits } from '../../../config/limits.ts';
import { parseDigest } from '../accounts/commands.ts';
import { removeUnlessLast, type LoginMethodCommand, type LoginMethodsState } from '../accounts/login-methods.ts';
import type { Passkey } from './events.ts';

/** The length limit for each field. A credential id has at most 1,364 characters, and an RSA-4096 key about 710. */
const partLengthMax = 4_096;

export const addPasskey: LoginMethodCommand<{ readonly type: 'AddPasskey' } & Passkey, 'too-many-passkeys'> = {
  type: 'AddPasskey',
  format: 6,
  parse(body) {
    const keyId = parseString(body['keyId'], parseDigest);
    const [credentialId, publicKey, domain, name] = ['credentialId', 'publicKey', 'domain', 'name'].map((part) =>
      parseString(body[part], (text) => (text.length <= partLengthMax ? storableText(text) : undefined)),
    );
    if (!keyId || !credentialId || !publicKey || !domain || !name) return undefined;
    return { type: 'AddPasskey', keyId, credentialId, publicKey, domain, name };
  },
  fingerprintFields: ({ keyId }) => [keyId],
  conflictKey: () => undefined,
  decide(key, state) {
    if (state.passkeys.includes(key.keyId)) return accept();
    return state.passkeys.length < limits.passkeysMax ? accept({ ...key, type: 'PasskeyAdded' }) : reject('too-many-passkeys');
  },
};

const removePasskey: LoginMethodCommand<{ readonly type: 'RemovePasskey'; readonly keyId: string }> = {
  type: 'RemovePasskey',
  rateLimit: 'unlimited',
  format: 6,
  parse(body) {
    const keyId = parseString(body['keyId'], parseDigest);
    return keyId ? { type: 'RemovePasskey', keyId } : undefined;
  },
  fingerprintFields: ({ keyId }) => [keyId],
  conflictKey: () => undefined,
  decide: ({ keyId }, state) => (state.passkeys.includes(keyId) ? removeUnlessLast(state, { type: 'PasskeyRemoved', keyId }) : accept()),
};

const handlers: EventHandlers<LoginMethodsState> = {
  PasskeyAdded: (state, { keyId }) => void (state.passkeys = [...state.passkeys, keyId]),
  PasskeyRemoved: (state, { keyId }) => void (state.passkeys = state.passkeys.filter((id) => id !== keyId)),
};

export const passkeyCommands = {
  initial: {},
  rejections: ['too-many-passkeys'],
  commands: [addPasskey, removePasskey],
  handlers,
} as const;
