import { randomUUID } from 'node:crypto';
import type { CommandRequest } from '../../src/actors/command-attempt.ts';
import type { Command } from '../../src/actors/decider.ts';
import type { NonEmpty } from '../../src/events/event-log.ts';
import type { CommandId, UserId } from '../../src/events/ids.ts';
import type { Node } from '../../src/node/node.ts';

export type UserCommand = readonly [UserId, Command];

const concurrency = 32;
const batchSize = 32;

/** Keeps the order only among the commands of one user. */
export async function sendCommands(node: Node, commands: readonly UserCommand[]): Promise<void> {
  const waiting = [...Map.groupBy(commands, ([user]) => user)];
  const sendSome = async () => {
    for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
      const [user, own] = next;
      const all = own.map(([, command]): CommandRequest => ({ commandId: randomUUID() as CommandId, clientChose: false, command }));
      for (let from = 0; from < all.length; from += batchSize) {
        const results = await node.commands.sendAll(user, all.slice(from, from + batchSize) as unknown as NonEmpty<CommandRequest>);
        const failed = results.find(({ outcome }) => outcome !== 'accepted');
        if (failed) throw new Error(`a command was not accepted: ${JSON.stringify(failed)}`);
      }
    }
  };
  await Promise.all(Array.from({ length: concurrency }, sendSome));
}
