import { accept, defineCommand, reject, type EventHandlers } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import { limits } from '../../../config/limits.ts';
import { parseDigest } from '../accounts/commands.ts';
import { removeUnlessLast, type LoginMethodsState } from '../accounts/login-methods.ts';

/** The length limit for each field. A credential id has at most 1,364 characters, and an RSA-4096 key about 710. */
const partLengthMax = 4_096;
const part = field.nonEmptyText.where((text) => text.length <= partLengthMax);

export const addPasskey = defineCommand('AddPasskey', {
  format: 6,
  fields: { keyId: field.id(parseDigest), credentialId: part, publicKey: part, domain: part, name: part },
  fingerprint: ['keyId'],
  decide(key, state: LoginMethodsState) {
    if (state.passkeys.includes(key.keyId)) return accept();
    return state.passkeys.length < limits.passkeysMax ? accept({ ...key, type: 'PasskeyAdded' }) : reject('too-many-passkeys');
  },
});

const removePasskey = defineCommand('RemovePasskey', {
  rateLimit: 'unlimited',
  format: 6,
  fields: { keyId: field.id(parseDigest) },
  fingerprint: ['keyId'],
  decide: ({ keyId }, state: LoginMethodsState) =>
    state.passkeys.includes(keyId) ? removeUnlessLast(state, { type: 'PasskeyRemoved', keyId }) : accept(),
});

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
