import { accept, parseString, reject, type EventHandlers, type CommandDefinition, type Decision } from '../../../actors/decider.ts';
import type { UserEvent } from '../../../events/event-types.ts';
import { parseOperatorFlag, type OperatorFlag } from '../../model/operator-flag.ts';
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

type RemovePassword = { readonly type: 'RemovePassword'; readonly keptSession: string };
type MakeRecoveryCode = { readonly type: 'MakeRecoveryCode'; readonly codeHash: string };
type RecoverAccount = { readonly type: 'RecoverAccount'; readonly codeHash: string; readonly passwordHash: string };
type ResetWaysIn = { readonly type: 'ResetWaysIn'; readonly passwordHash: string } & KeptLoginMethods & OperatorFlag;

export interface KeptLoginMethods {
  /** Passkey ids and the recovery code's hash. */
  readonly kept: readonly string[];
  readonly keepsIdentity: boolean;
}

const rejections = ['last-way-in', 'wrong-recovery-code'] as const;
export type LoginMethodCommand<Command extends { readonly type: string }, Rejection extends string = never> = CommandDefinition<
  Command,
  LoginMethodsState,
  Rejection | (typeof rejections)[number]
>;

/** Accepts `removal` unless it would remove the user's last login method. */
export function removeUnlessLast({ hasPassword, passkeys, hasIdentity }: LoginMethodsState, removal: UserEvent): Decision<'last-way-in'> {
  return Number(hasPassword) + passkeys.length + Number(hasIdentity) > 1 ? accept(removal) : reject('last-way-in');
}

const removePassword: LoginMethodCommand<RemovePassword> = {
  type: 'RemovePassword',
  format: 6,
  parse(body) {
    const keptSession = parseString(body['keptSession'], parseDigest);
    return keptSession ? { type: 'RemovePassword', keptSession } : undefined;
  },
  fingerprintFields: () => [],
  conflictKey: () => undefined,
  decide: ({ keptSession }, state) =>
    state.hasPassword ? removeUnlessLast(state, { type: 'PasswordChanged', passwordHash: noPassword, keptSession }) : accept(),
};

const makeRecoveryCode: LoginMethodCommand<MakeRecoveryCode> = {
  type: 'MakeRecoveryCode',
  format: 6,
  parse(body) {
    const codeHash = parseString(body['codeHash'], parseDigest);
    return codeHash ? { type: 'MakeRecoveryCode', codeHash } : undefined;
  },
  fingerprintFields: () => [],
  conflictKey: () => undefined,
  decide: ({ codeHash }) => accept({ type: 'RecoveryCodeMade', codeHash }),
};

const recoverAccount: LoginMethodCommand<RecoverAccount> = {
  type: 'RecoverAccount',
  rateLimit: 'unlimited',
  format: 6,
  parse(body) {
    const codeHash = parseString(body['codeHash'], parseDigest);
    const passwordHash = parseString(body['passwordHash'], parsePasswordHash);
    return codeHash && passwordHash ? { type: 'RecoverAccount', codeHash, passwordHash } : undefined;
  },
  fingerprintFields: () => [],
  conflictKey: () => undefined,
  decide: ({ codeHash, passwordHash }, { recoveryCode }) =>
    codeHash === recoveryCode
      ? accept({ type: 'RecoveryCodeUsed' }, { type: 'PasswordChanged', passwordHash })
      : reject('wrong-recovery-code'),
};

/**
 * Recovers a compromised account. The command lists the methods to keep and removes the rest in one commit, so an attacker cannot use one
 * method to add another in the meantime.
 */
const resetLoginMethods: LoginMethodCommand<ResetWaysIn> = {
  type: 'ResetWaysIn',
  rateLimit: 'unlimited',
  format: 6,
  parse(body) {
    const { kept, keepsIdentity } = body;
    const passwordHash = parseString(body['passwordHash'], parsePasswordHash);
    if (!passwordHash || typeof keepsIdentity !== 'boolean') return undefined;
    if (!Array.isArray(kept) || !kept.every((id) => parseString(id, parseDigest))) return undefined;
    return { type: 'ResetWaysIn', passwordHash, kept: kept as string[], keepsIdentity, ...parseOperatorFlag(body) };
  },
  fingerprintFields: () => [],
  conflictKey: () => undefined,
  decide({ passwordHash, kept, keepsIdentity, byOperator }, { passkeys, hasIdentity, recoveryCode }) {
    const removals: UserEvent[] = passkeys.filter((id) => !kept.includes(id)).map((keyId) => ({ type: 'PasskeyRemoved', keyId }));
    if (hasIdentity && !keepsIdentity) removals.push({ type: 'IdentityUnlinked' });
    if (recoveryCode !== null && !kept.includes(recoveryCode)) removals.push({ type: 'RecoveryCodeUsed' });
    return accept(...removals, { type: 'PasswordChanged', passwordHash, ...(byOperator && { byOperator }) });
  },
};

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
