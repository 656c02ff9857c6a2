import type { CommandRequest } from '../../actors/command-attempt.ts';
import type { Phase } from '../sending/run-phase.ts';
import { commandRequest } from '../sending/send-commands.ts';
import { type FileUser, handleOf } from '../users.ts';
import type { Accounts } from './accounts.ts';
import { tableOrigin } from './origin.ts';
import type { UsersPlan } from './plan-users.ts';

/** The command that creates a user's account, and records its first origin. */
export function registration(user: FileUser, { originsOf }: UsersPlan, accounts: Accounts, passwordHash: string): CommandRequest {
  const handle = handleOf(user);
  return commandRequest(accounts.commandIdOf(handle, originsOf(user)[0]!), { type: 'RegisterUser', handle, name: handle, passwordHash });
}

/**
 * The part of a phase that records the address of an account which did not begin with it, so that later imports find the person. Naming an
 * account for one table says nothing about other tables, so that origin is never added.
 */
export function addressRecording({ users, originsOf, existing }: UsersPlan, accounts: Accounts) {
  const lacksAddress = (user: FileUser) =>
    originsOf(user).at(-1) !== tableOrigin && (originsOf(user).length > 1 || existing.get(user) === 'named');
  const toCommand: Phase<FileUser>['toCommand'] = (user) => ({
    commandId: accounts.commandIdOf(handleOf(user), originsOf(user).at(-1)!),
    // This makes the log keep the id of a command that changes nothing.
    clientChose: true,
    command: { type: 'UpdateProfile' },
  });
  return { users: [...new Set([...users.filter(lacksAddress), ...[...existing.keys()].filter(lacksAddress)])], toCommand };
}
