import { accept, defineCommand, reject, type Decision, type EventHandlers } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import type { UserEvent } from '../../../events/event-types.ts';
import { parseDigest, parsePasswordHash } from './commands.ts';

/** A placeholder hash that no password matches. */
export const noPassword = '!';

/** The actor tracks login methods, so that concurrent requests cannot remove the last two. */
export interface LoginMethodsState {
  hasPassword: boolean;
  /** Passkey ids. Replace the array instead of mutating it: all users without passkeys share the initial one. */
  passkeys: readonly string[];
  hasIdentity: boolean;
  /** The hash of the recovery code, which is for emergencies and does not count as a login method. */
  recoveryCode: string | null;
}

export interface KeptLoginMethods {
  /** Passkey ids and the recovery code's hash. */
  readonly kept: readonly string[];
  readonly keepsIdentity: boolean;
}

const rejections = ['last-way-in', 'wrong-recovery-code'] as const;

/** Accepts `removal` unless it would remove the user's last login method. */
export function removeUnlessLast({ hasPassword, passkeys, hasIdentity }: LoginMethodsState, removal: UserEvent): Decision<'last-way-in'> {
  return Number(hasPassword) + passkeys.length + Number(hasIdentity) > 1 ? accept(removal) : reject('last-way-in');
}

const removePassword = defineCommand('RemovePassword', {
  format: 6,
  fields: { keptSession: field.id(parseDigest) },
  fingerprint: [],
  decide: ({ keptSession }, state: LoginMethodsState) =>
    state.hasPassword ? removeUnlessLast(state, { type: 'PasswordChanged', passwordHash: noPassword, keptSession }) : accept(),
});

const makeRecoveryCode = defineCommand('MakeRecoveryCode', {
  format: 6,
  fields: { codeHash: field.id(parseDigest) },
  fingerprint: [],
  decide: ({ codeHash }) => accept({ type: 'RecoveryCodeMade', codeHash }),
});

const recoverAccount = defineCommand('RecoverAccount', {
  rateLimit: 'unlimited',
  format: 6,
  fields: { codeHash: field.id(parseDigest), passwordHash: field.id(parsePasswordHash) },
  fingerprint: [],
  decide: ({ codeHash, passwordHash }, { recoveryCode }: LoginMethodsState) =>
    codeHash === recoveryCode
      ? accept({ type: 'RecoveryCodeUsed' }, { type: 'PasswordChanged', passwordHash })
      : reject('wrong-recovery-code'),
});

/**
 * Recovers a compromised account. The command lists the methods to keep and removes the rest in one commit, so an attacker cannot use one
 * method to add another in the meantime.
 */
const resetLoginMethods = defineCommand('ResetWaysIn', {
  rateLimit: 'unlimited',
  format: 6,
  fields: {
    passwordHash: field.id(parsePasswordHash),
    kept: field.id(parseDigest).list(),
    keepsIdentity: field.boolean,
    byOperator: field.flag,
  },
  fingerprint: [],
  decide({ passwordHash, kept, keepsIdentity, byOperator }, { passkeys, hasIdentity, recoveryCode }: LoginMethodsState) {
    const removals: UserEvent[] = passkeys.filter((id) => !kept.includes(id)).map((keyId) => ({ type: 'PasskeyRemoved', keyId }));
    if (hasIdentity && !keepsIdentity) removals.push({ type: 'IdentityUnlinked' });
    if (recoveryCode !== null && !kept.includes(recoveryCode)) removals.push({ type: 'RecoveryCodeUsed' });
    return accept(...removals, { type: 'PasswordChanged', passwordHash, ...(byOperator && { byOperator }) });
  },
});

const handlers: EventHandlers<LoginMethodsState> = {
  UserRegistered: (state, { passwordHash }) => void (state.hasPassword = passwordHash !== noPassword),
  PasswordChanged: (state, { passwordHash }) => void (state.hasPassword = passwordHash !== noPassword),
  RecoveryCodeMade: (state, { codeHash }) => void (state.recoveryCode = codeHash),
  RecoveryCodeUsed: (state) => void (state.recoveryCode = null),
};

export const loginMethodCommands = {
  initial: { hasPassword: false, passkeys: [], hasIdentity: false, recoveryCode: null } as LoginMethodsState,
  rejections,
  commands: [removePassword, makeRecoveryCode, recoverAccount, resetLoginMethods],
  handlers,
} as const;
