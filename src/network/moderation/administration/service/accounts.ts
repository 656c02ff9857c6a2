import type { Command } from '../../../../actors/decider.ts';
import { nameIdOf, type UserId } from '../../../../events/ids.ts';
import type { Handle } from '../../../../platform/handle.ts';
import { clearLockouts } from '../../../../gateway/sessions/operator-locks.ts';
import { hashPassword } from '../../../../gateway/sessions/passwords.ts';
import { parseName } from '../../../identity/accounts/names.ts';
import { purgeAddress, revokeUndoLinks } from '../../../identity/email/confirm.ts';
import type { CommandLine } from '../../../identity/roles/caller.ts';
import { fail, toResult, type Result } from '../../../model/result.ts';
import { readAccounts, similarHandles, type AccountFilter, type AccountRow } from '../queries.ts';
import { findDefaultChannels } from '../../../content/default-channels/setting.ts';
import { smallCommunity } from '../../../instance/small-community/setting.ts';
import { planAccount, prepareAccount } from '../../../identity/handles/new-account.ts';
import { readUserId } from '../../../model/lookups.ts';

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
  readonly userId: UserId;
  readonly password: string;
  /** For a stolen account: also removes its passkeys, recovery code, identity provider and email address. */
  readonly revokeOtherMethods: boolean;
}

/** `changed` is false if the account was already in the requested state. */
export type AccountResult = Result<{ readonly userId: UserId; readonly changed: boolean }>;

export async function listAccounts(caller: CommandLine, filter: Omit<AccountFilter, 'afterId'>): Promise<AccountPage> {
  await caller.waitForLogTail();
  const prefix = filter.prefix.replace(/^@/, '').toLowerCase();
  const { after } = filter;
  const afterId = after && ((await readUserId(after, caller.services)) ?? nameIdOf(after, caller.services.namespace));
  const { accounts, total } = await readAccounts(caller.services.database, { ...filter, prefix, afterId, count: filter.count + 1 });
  const users = accounts.slice(0, filter.count);
  return { users, total, next: accounts.length > users.length ? users.at(-1)!.handle : null };
}

/** The handles that the caller may have meant instead of an unknown one. */
export function listSimilarHandles({ services }: CommandLine, handle: Handle): Promise<readonly Handle[]> {
  return similarHandles(services.database, handle, similarHandlesMax);
}

/**
 * Works in every registration mode.
 * @throws BAD_USER_INPUT for an invalid name.
 */
export async function createAccount(caller: CommandLine, { handle, name = '', password }: NewAccount): Promise<AccountResult> {
  const { value: isWelcomed } = await smallCommunity.read(caller.services.systemStreams.log);
  const channelIds = await findDefaultChannels(caller.services);
  await caller.waitForLogTail();
  const plan = await planAccount(caller.services, handle);
  const command = await prepareAccount(caller, plan, {
    type: 'RegisterUser',
    handle,
    name: parseName(name) ?? handle,
    passwordHash: await hashPassword(password),
    ...(isWelcomed && { isWelcomed }),
    ...(channelIds.length > 0 && { channelIds }),
  });
  return command ? send(caller, plan.userId, command) : fail('handle-taken', 'handle');
}

/** Also ends all sessions of the user. */
export async function setAccountPassword(
  caller: CommandLine,
  { userId, password, revokeOtherMethods }: SetPasswordInput,
): Promise<AccountResult> {
  const { about } = caller.services;
  const change = { passwordHash: await hashPassword(password), byOperator: true } as const;
  if (!revokeOtherMethods) {
    await caller.waitForLogTail();
    await revokeUndoLinks(caller.services, userId);
    return send(caller, userId, { type: 'ChangePassword', ...change });
  }
  const result = await send(caller, userId, { type: 'ResetWaysIn', kept: [], keepsIdentity: false, ...change });
  if (result.ok) await purgeAddress(caller.services, result.userId, (await about.read()).name);
  return result;
}

export function setRateLimitExemption(caller: CommandLine, userId: UserId, exempt: boolean): Promise<AccountResult> {
  return send(caller, userId, { type: 'SetRateLimitExemption', exempt, byOperator: true });
}

export function suspendAccount(caller: CommandLine, userId: UserId): Promise<AccountResult> {
  return send(caller, userId, { type: 'SuspendAccount', byOperator: true });
}

export function restoreAccount(caller: CommandLine, userId: UserId): Promise<AccountResult> {
  return send(caller, userId, { type: 'RestoreAccount', byOperator: true });
}

export function deleteAnyAccount(caller: CommandLine, userId: UserId): Promise<AccountResult> {
  return send(caller, userId, { type: 'DeleteAccount', byOperator: true });
}

/** Clears all login lockouts. Returns false if no one could have been locked out. */
export function unlockLogins({ services }: CommandLine): Promise<boolean> {
  return clearLockouts(services.database, services.clock.now());
}

async function send(caller: CommandLine, userId: UserId, command: Command): Promise<AccountResult> {
  const reply = await caller.send(userId, command);
  return toResult(reply, 'handle', { userId, changed: reply.accepted && !reply.repeated });
}
