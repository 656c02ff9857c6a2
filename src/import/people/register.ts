import type { CommandRequest } from '../../actors/command-attempt.ts';
import { userIdOf } from '../../events/ids.ts';
import type { ImportContext } from '../context.ts';
import { commandRequest, sendCommands } from '../sending/send-commands.ts';
import { type FileUser, handleOf } from '../users.ts';
import type { Accounts } from './accounts.ts';
import { tableOrigin } from './origin.ts';
import type { UsersPlan } from './plan-users.ts';

/** The command that creates a user's account, and records its first origin. */
export function registration(user: FileUser, { originsOf }: UsersPlan, accounts: Accounts, passwordHash: string): CommandRequest {
  const handle = handleOf(user);
  return commandRequest(accounts.commandIdOf(handle, originsOf(user)[0]!), { type: 'RegisterUser', handle, name: handle, passwordHash });
}

/** Lets later imports find the people whom archives come from. Naming an account for one table says nothing about other tables. */
export async function recordOrigins({ users, originsOf, existing }: UsersPlan, accounts: Accounts, context: ImportContext): Promise<void> {
  const hasArchive = (user: FileUser) => originsOf(user).at(-1) !== tableOrigin;
  for (const user of new Set([...users.filter(hasArchive), ...[...existing.keys()].filter(hasArchive)])) {
    const handle = handleOf(user);
    const origins = originsOf(user).filter((origin) => origin !== tableOrigin);
    // The operator's word also holds when the command is repeated, so only the address is needed.
    for (const origin of existing.get(user) === 'named' ? origins.slice(-1) : origins) {
      const request = await accounts.findRecording(handle, origin);
      if (request) await sendCommands(context, userIdOf(handle, context.namespace), [request]);
    }
  }
}
