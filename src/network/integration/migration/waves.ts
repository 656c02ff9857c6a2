import type { Command } from '../../../actors/decider.ts';
import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';

// Timelines and lists of followers have the order of the log. Writing one row at a time would keep it, but take a disk sync for each. Writes
// are therefore sent in waves. A wave has one message for each of its actors, and starts when the previous one is on disk.

export interface Write {
  readonly userId: UserId;
  readonly command: Command;
  /** The user or channel that acts, for messages. */
  readonly actor: string;
  /** An earlier write, without whose events this one must not be sent. */
  readonly after?: Write | undefined;
  /** The list that it adds to, and its date there in milliseconds since the epoch. */
  readonly order?: { readonly list: string; readonly time: number } | undefined;
}

/** Its messages in the order of sending. Each has the writes of one actor. */
export type Wave = Write[][];

interface Slot {
  readonly wave: number;
  readonly message: number;
}

/**
 * Puts each write into the first wave that keeps the given order within its actor and its list.
 * @param spanMs The most by which the dates of one list differ within a wave, in case its messages overtake each other.
 */
export function toWaves(writes: readonly Write[], spanMs: number): Wave[] {
  const waves: Wave[] = [];
  const ofWrite = new Map<Write | undefined, number>();
  const ofActor = new Map<UserId, Slot>();
  const ofList = new Map<string | undefined, Slot & { readonly since: number }>();
  for (const write of writes) {
    const [actor, list, time] = [ofActor.get(write.userId), ofList.get(write.order?.list), write.order?.time ?? 0];
    let wave = Math.max(actor?.wave ?? 0, list?.wave ?? 0, (ofWrite.get(write.after) ?? -1) + 1);
    const own = actor?.wave === wave ? actor.message : undefined;
    const isFull = own !== undefined && waves[wave]![own]!.length === limits.commandsTogetherMax;
    const mayOvertake = list?.wave === wave && ((own ?? Infinity) < list.message || time - list.since > spanMs);
    if (isFull || mayOvertake) wave += 1;
    const messages = (waves[wave] ??= []);
    const slot = { wave, message: actor?.wave === wave ? actor.message : messages.push([]) - 1 };
    messages[slot.message]!.push(write);
    ofWrite.set(write, wave);
    ofActor.set(write.userId, slot);
    if (write.order) ofList.set(write.order.list, { ...slot, since: list?.wave === wave ? list.since : time });
  }
  return waves;
}

/** The actors that add to a list in the same wave as another actor. */
export function findCompetingActors(waves: readonly Wave[]): Set<UserId> {
  const competing = new Set<UserId>();
  for (const wave of waves) {
    const previous = new Map<string, UserId>();
    for (const { userId, order } of wave.flat()) {
      if (order === undefined) continue;
      const other = previous.get(order.list) ?? userId;
      if (other !== userId) competing.add(other).add(userId);
      previous.set(order.list, userId);
    }
  }
  return competing;
}
