import type { Command } from '../src/actors/decider.ts';
import type { UserId } from '../src/events/ids.ts';
import type { Node } from '../src/node/node.ts';
import type { AccountKey } from '../src/platform/handle.ts';

// Fills a system with commands, from inside its process.

const concurrency = 128;

export const handles = (prefix: string, count: number): AccountKey[] =>
  Array.from({ length: count }, (_, index) => `${prefix}${index}` as AccountKey);

export async function sendTo(node: Node, user: UserId, command: Command): Promise<void> {
  const { reply } = await node.commands.send(user, command, {});
  if (reply.outcome !== 'accepted') throw new Error(`a command was not accepted: ${JSON.stringify(reply)}`);
}

export async function forEach<Item>(items: readonly Item[], act: (item: Item, index: number) => Promise<unknown>): Promise<void> {
  const waiting = items.entries();
  const work = async () => {
    for (const [index, item] of waiting) await act(item, index);
  };
  await Promise.all(Array.from({ length: concurrency }, work));
}
