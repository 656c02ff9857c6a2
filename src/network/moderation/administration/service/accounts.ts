import type { Command } from '../../../../actors/decider.ts';
import { userIdOf, type UserId } from '../../../../events/ids.ts';
import type { Handle } from '../../../../platform/handle.ts';
import { clearLockouts } from '../../../../gateway/sessions/operator-locks.ts';
import { hashPassword } from '../../../../gateway/sessions/passwords.ts';
import { parseName } from '../../../identity/accounts/names.ts';
import { purgeAddress, revokeUndoLinks } from '../../../identity/email/confirm.ts';
import type { CommandLine } from '../../../identity/roles/caller.ts';
import { toResult, type Result } from '../../../model/result.ts';
import { isDeletedAccount, readAccounts, similarHandles, type AccountFilter, type AccountRow } from '../queries.ts';
import { findDefaultChannels } from '../../../content/default-channels/setting.ts';
import { smallCommunity } from '../../../instance/small-community/setting.ts';

/** The most handles to compare when suggesting a similar one. */
const similarHandlesMax = 100_000;

export interface AccountPage {
  readonly users: readonly AccountRow[];
  readonly total: number;
  /** The `after` of the next page. */
  readonly next: Handle | null;
}

export interface NewAccount {
  readonly handle: Handle;
  /** Defaults to the handle. */
  readonly name?: string | undefined;
  readonly password: string;
}

export interface SetPasswordInput {
  readonly handle: Handle;
  readonly password: string;
  /** For a stolen account: also removes its passkeys, recovery code, identity provider and email address. */
  readonly revokeOtherMethods: boolean;
}

/** `changed` is false if the account was already in the requested state. */
export type AccountResult = Result<{ readonly userId: UserId; readonly changed: boolean }>;

export async function listAccounts(caller: CommandLine, filter: AccountFilter): Promise<AccountPage> {
  await caller.waitForLogTail();
  const prefix = filter.prefix.replace(/^@/, '').toLowerCase();
  const { accounts, total } = await readAccounts(caller.services.database, { ...filter, prefix, count: filter.count + 1 });
  const users = accounts.slice(0, filter.count);
  return { users, total, next: accounts.length > users.length ? users.at(-1)!.handle : null };
}

/** Explains `user-not-found`: either the account is deleted, or the caller may have meant one of the returned handles. */
export async function explainMissingAccount({ services }: CommandLine, handle: Handle): Promise<'deleted' | readonly Handle[]> {
  return (await isDeletedAccount(services.database, handle)) ? 'deleted' : similarHandles(services.database, handle, similarHandlesMax);
}

/**
 * Works in every registration mode.
 * @throws BAD_USER_INPUT for an invalid name.
 */
export async function createAccount(caller: CommandLine, { handle, name = '', password }: NewAccount): Promise<AccountResult> {
  const { value: isWelcomed } = await smallCommunity.read(caller.services.systemStreams.log);
  const channelIds = await findDefaultChannels(caller.services);
  return send(caller, handle, {
    type: 'RegisterUser',
    handle,
    name: parseName(name) ?? handle,
    passwordHash: await hashPassword(password),
    ...(isWelcomed && { isWelcomed }),
    ...(channelIds.length > 0 && { channelIds }),
  });
}

/** Also ends all sessions of the user. */
export async function setAccountPassword(
  caller: CommandLine,
  { handle, password, revokeOtherMethods }: SetPasswordInput,
): Promise<AccountResult> {
  const { namespace, about } = caller.services;
  const change = { passwordHash: await hashPassword(password), byOperator: true } as const;
  if (!revokeOtherMethods) {
    await caller.waitForLogTail();
    await revokeUndoLinks(caller.services, userIdOf(handle, namespace));
    return send(caller, handle, { type: 'ChangePassword', ...change });
  }
  const result = await send(caller, handle, { type: 'ResetWaysIn', kept: [], keepsIdentity: false, ...change });
  if (result.ok) await purgeAddress(caller.services, result.userId, (await about.read()).name);
  return result;
}

export function setRateLimitExemption(caller: CommandLine, handle: Handle, exempt: boolean): Promise<AccountResult> {
  return send(caller, handle, { type: 'SetRateLimitExemption', exempt, byOperator: true });
}

export function suspendAccount(caller: CommandLine, handle: Handle): Promise<AccountResult> {
  return send(caller, handle, { type: 'SuspendAccount', byOperator: true });
}

export function restoreAccount(caller: CommandLine, handle: Handle): Promise<AccountResult> {
  return send(caller, handle, { type: 'RestoreAccount', byOperator: true });
}

export function deleteAnyAccount(caller: CommandLine, handle: Handle): Promise<AccountResult> {
  return send(caller, handle, { type: 'DeleteAccount', byOperator: true });
}

/** Clears all login lockouts. Returns false if no one could have been locked out. */
export function unlockLogins({ services }: CommandLine): Promise<boolean> {
  return clearLockouts(services.database, services.clock.now());
}

async function send(caller: CommandLine, handle: Handle, command: Command): Promise<AccountResult> {
  const userId = userIdOf(handle, caller.services.namespace);
  const reply = await caller.send(userId, command);
  return toResult(reply, 'handle', { userId, changed: reply.accepted && !reply.repeated });
}
