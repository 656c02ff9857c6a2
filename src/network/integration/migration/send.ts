import type { Command } from '../../../actors/decider.ts';
import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import type { CommandResult } from '../../../gateway/context.ts';
import { toCommandResult } from '../../../gateway/send-command.ts';
import type { MigrationServices } from './batch.ts';
import { newMigrationCommandId } from './command-ids.ts';
import type { Refusal } from './outcome.ts';
import { findCompetingActors, toWaves, type Write } from './waves.ts';

/** `ignored`: the actor recorded nothing. `skipped`: the write that it comes `after` was not recorded. */
export type WriteResult = 'recorded' | 'ignored' | 'skipped' | Refusal;

/** The users for whom one batch writes at a time. */
const usersAtOnce = 64;

/** In a cluster, rows whose dates are this close can change places. */
const clusterSpanMs = 3_600_000;

/** @throws TIMEOUT, OVERLOADED */
export async function sendWrites(services: MigrationServices, writes: readonly Write[]): Promise<Map<Write, WriteResult>> {
  const waves = toWaves(writes, services.hasEmbeddedLog ? Infinity : clusterSpanMs);
  // The actors of one process append in the order in which their commands arrive, unless they must first load their state. A command that
  // changes nothing makes them do that now.
  if (services.hasEmbeddedLog)
    await forEachAtOnce([...findCompetingActors(waves)], (userId) => sendCommands(services, userId, [{ type: 'UpdateProfile' }]));
  const results = new Map<Write, WriteResult>(writes.map((write) => [write, 'skipped']));
  for (const wave of waves) {
    await forEachAtOnce(wave, async (message) => {
      const due = message.filter(({ after }) => after === undefined || results.get(after) === 'recorded');
      const replies = await sendCommands(
        services,
        message[0]!.userId,
        due.map(({ command }) => command),
      );
      for (const [index, write] of due.entries()) results.set(write, toWriteResult(replies[index]!, write));
    });
  }
  return results;
}

/**
 * The commands need no stable ids, because the actors' state makes them idempotent.
 * @throws TIMEOUT, OVERLOADED
 */
export async function sendCommands(
  { commands, random }: MigrationServices,
  userId: UserId,
  all: readonly Command[],
): Promise<CommandResult[]> {
  const requests = all.map((command) => ({ commandId: newMigrationCommandId(random), clientChose: false, command }));
  if (requests.length === 0) return [];
  const replies = await commands.sendAll(userId, [requests[0]!, ...requests.slice(1)]);
  return replies.map((reply, index) => toCommandResult(reply, requests[index]!.commandId));
}

export function claimerOf(services: MigrationServices) {
  return { services, send: async (userId: UserId, command: Command) => (await sendCommands(services, userId, [command]))[0]! };
}

/** Starts the work in order. After a failure it starts nothing more, so that a retry does not compete with the rest of this attempt. */
export async function forEachAtOnce<Item>(items: readonly Item[], work: (item: Item) => Promise<unknown>): Promise<void> {
  const errors: unknown[] = [];
  let next = 0;
  async function workOff(): Promise<void> {
    while (next < items.length && errors.length === 0) await work(items[next++]!).catch((error: unknown) => errors.push(error));
  }
  await Promise.all(Array.from({ length: Math.min(usersAtOnce, items.length) }, workOff));
  if (errors.length > 0) throw errors[0];
}

function toWriteResult(result: CommandResult, { actor }: Write): WriteResult {
  if (result.accepted) return result.repeated ? 'ignored' : 'recorded';
  const { rejection: code } = result;
  if (code === 'account-suspended' || code === 'channel-suspended')
    return { code, message: `The ${actor} is suspended. Send this row again after the suspension has ended.` };
  if (code === 'user-not-found' || code === 'account-deleted') return { code: 'account-deleted', message: `The ${actor} was deleted.` };
  if (code === 'channel-not-found') return { code, message: `The ${actor} was deleted, and a migration does not bring it back.` };
  if (code === 'too-many-channel-managers')
    return { code: 'limit-reached', message: `The ${actor} has ${limits.channelManagersMax} managers already. Use the role MEMBER.` };
  if (code === 'too-many-records') return { code: 'limit-reached', message: `The ${actor} has ${limits.recordsMax} records already.` };
  // The post has changed since the row was planned.
  if (code === 'post-not-found' || code === 'post-not-restorable' || code === 'removed-by-staff') return 'ignored';
  throw new Error(`a valid row was rejected: ${code}`);
}
