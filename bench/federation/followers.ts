import type { Command } from '../../src/actors/decider.ts';
import { parseAccountKey, userIdOf, type UserId } from '../../src/events/ids.ts';
import type { Document } from '../../src/network/federation/protocol/document.ts';
import { readActor } from '../../src/network/federation/stores/actors/document.ts';
import type { LocalNode } from '../../src/operations/run-node.ts';

export interface RemoteFollowers {
  /** The local user whom they follow. */
  readonly handle: string;
  readonly documents: readonly Document[];
  /** The local user follows the first this many. */
  readonly mutual: number;
}

const inFlight = 64;

/** Sends the commands that the inbox would. Fetching each actor and answering its Follow would take minutes. */
export async function addRemoteFollowers(
  { commands, log }: LocalNode['node'],
  { handle, documents, mutual }: RemoteFollowers,
): Promise<void> {
  const [localId, remaining] = [userIdOf(parseAccountKey(handle)!, log.namespace), documents.entries()];
  async function send(userId: UserId, command: Command): Promise<void> {
    const { reply } = await commands.send(userId, command);
    if (reply.outcome !== 'accepted') throw new Error(`${command.type} failed: ${JSON.stringify(reply)}`);
  }
  async function addRemaining(): Promise<void> {
    for (const [index, document] of remaining) {
      const { address, actor, profile } = readActor(document, Date.now())!;
      const remoteId = userIdOf(address, log.namespace);
      await send(remoteId, { type: 'StoreRemoteActor', handle: address, actor, profile });
      await send(remoteId, { type: 'FollowUser', followeeId: localId });
      if (index >= mutual) continue;
      await send(localId, { type: 'FollowUser', followeeId: remoteId });
      await send(remoteId, { type: 'AcceptFollower', followerId: localId });
    }
  }
  await Promise.all(Array.from({ length: inFlight }, addRemaining));
}
