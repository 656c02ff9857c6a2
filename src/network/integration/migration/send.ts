import type { Command } from '../../../actors/decider.ts';
import { limits } from '../../../config/limits.ts';
import { type UserId, newCommandId } from '../../../events/ids.ts';
import type { CommandResult } from '../../../gateway/context.ts';
import { toCommandResult } from '../../../gateway/send-command.ts';
import { Semaphore } from '../../../platform/semaphore.ts';
import type { NetworkServices } from '../../model/context.ts';
import type { Outcome } from './outcome.ts';

/** What a migration needs, which both a gateway and `starling import` have. */
export type LegacyRowServices = Pick<
  NetworkServices,
  'database' | 'namespace' | 'logId' | 'logTail' | 'evidenceLog' | 'caughtUp' | 'commands' | 'clock' | 'random' | 'siteKey'
> &
  Partial<Pick<NetworkServices, 'operators'>>;

export interface Write {
  readonly userId: UserId;
  readonly command: Command;
}

/** The users for whom one batch writes at a time. */
export const usersAtOnce = 64;

/**
 * Sends each user's commands in order. They need no stable command ids, because the actors' state makes them idempotent.
 * @throws TIMEOUT, OVERLOADED
 */
export async function sendWrites({ commands, random }: LegacyRowServices, writes: readonly Write[]): Promise<CommandResult[]> {
  const byUser = new Map<UserId, number[]>();
  for (const [index, { userId }] of writes.entries()) (byUser.get(userId) ?? byUser.set(userId, []).get(userId)!).push(index);
  const results: CommandResult[] = [];
  await forEachAtOnce([...byUser], async ([userId, indexes]) => {
    while (indexes.length > 0) {
      const sent = indexes.splice(0, limits.commandsTogetherMax);
      const requests = sent.map((index) => ({ commandId: newCommandId(random), clientChose: false, command: writes[index]!.command }));
      const replies = await commands.sendAll(userId, [requests[0]!, ...requests.slice(1)]);
      for (const [at, index] of sent.entries()) results[index] = toCommandResult(replies[at]!, requests[at]!.commandId);
    }
  });
  return results;
}

/** After a failure it starts nothing more, so that a retry does not compete with the rest of this attempt. */
export async function forEachAtOnce<Item>(items: readonly Item[], work: (item: Item) => Promise<void>): Promise<void> {
  const semaphore = new Semaphore(usersAtOnce);
  const errors: unknown[] = [];
  await Promise.all(
    items.map((item) => semaphore.run(async () => errors.length > 0 || work(item).catch((error: unknown) => errors.push(error)))),
  );
  if (errors.length > 0) throw errors[0];
}

/** `user` is the external id of the user who acts. */
export function toOutcome(result: CommandResult, line: number, user: string): Outcome {
  if (result.accepted) return result.repeated ? 'unchanged' : 'created';
  if (result.rejection === 'account-suspended')
    return {
      line,
      code: 'account-suspended',
      message: `The user ${JSON.stringify(user)} is suspended. Send this row again after restoring them.`,
    };
  if (result.rejection === 'user-not-found')
    return { line, code: 'account-deleted', message: `The user ${JSON.stringify(user)} was deleted.` };
  throw new Error(`a valid row was rejected: ${result.rejection}`);
}
