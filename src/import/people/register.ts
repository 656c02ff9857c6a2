import type { CommandRequest } from '../../actors/command-attempt.ts';
import type { NamedContext } from './names.ts';
import { commandRequest, sendCommands } from '../sending/send-commands.ts';
import { type FileUser, handleOf } from '../users.ts';
import type { Accounts } from './accounts.ts';
import { tableOrigin } from './origin.ts';
import type { UsersPlan } from './plan-users.ts';
import type { RegisterUser } from '../../network/identity/accounts/commands.ts';
import { prepareAccount, type AccountPlan } from '../../network/identity/handles/new-account.ts';
import { unavailable } from './new-accounts.ts';

/** How many accounts claim their handles at a time. */
const concurrentClaims = 64;

/**
 * Claims the handles of the planned accounts. The result gives the command that creates a user's account, and records its first origin.
 * @throws {ImportFailed} if somebody else was faster.
 */
export async function prepareRegistrations(
  plans: ReadonlyMap<FileUser, AccountPlan>,
  { originsOf }: UsersPlan,
  accounts: Accounts,
  passwordHash: string,
  { names, claimer, signal }: NamedContext,
): Promise<(user: FileUser) => CommandRequest> {
  const registrationOf = (user: FileUser) =>
    ({ type: 'RegisterUser', handle: names.keyOf(user), name: handleOf(user), passwordHash }) as const;
  const prepared = new Map<FileUser, RegisterUser>();
  async function prepare([user, plan]: [FileUser, AccountPlan]): Promise<void> {
    const command = await prepareAccount(claimer!, plan, registrationOf(user));
    if (command === undefined) throw unavailable(handleOf(user), 'has just been taken');
    prepared.set(user, command);
  }
  for (const pending = [...plans]; pending.length > 0; signal.throwIfAborted())
    await Promise.all(pending.splice(0, concurrentClaims).map(prepare));
  return (user) => commandRequest(accounts.commandIdOf(handleOf(user), originsOf(user)[0]!), prepared.get(user) ?? registrationOf(user));
}

/** Lets later imports find the people whom archives come from. Naming an account for one table says nothing about other tables. */
export async function recordOrigins({ users, originsOf, existing }: UsersPlan, accounts: Accounts, context: NamedContext): Promise<void> {
  const hasArchive = (user: FileUser) => originsOf(user).at(-1) !== tableOrigin;
  for (const user of new Set([...users.filter(hasArchive), ...[...existing.keys()].filter(hasArchive)])) {
    const handle = handleOf(user);
    const origins = originsOf(user).filter((origin) => origin !== tableOrigin);
    // The operator's word also holds when the command is repeated, so only the address is needed.
    for (const origin of existing.get(user) === 'named' ? origins.slice(-1) : origins) {
      const request = await accounts.findRecording(handle, origin);
      if (request) await sendCommands(context, context.names.idOf(handle), [request]);
    }
  }
}
