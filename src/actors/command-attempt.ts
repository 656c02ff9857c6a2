import type { NonEmpty } from '../events/event-log.ts';
import type { CommandId, UserId } from '../events/ids.ts';
import type { Command, Decider } from './decider.ts';
import { NoResponders, RequestTimeout, TransportClosed, type Message, type Transport } from '../transport/transport.ts';
import { commandSubject, shardOf } from '../transport/subjects.ts';
import type { Clock } from '../platform/clock.ts';
import type { Logger } from '../platform/logger.ts';
import type { MembersView, Peer } from './cluster/members.ts';
import { commandDriftMs } from './deadline.ts';
import { commandMessage, requiredFormat, readReplyMessage, type CommandReply, type CommandEnvelope } from './messages.ts';

/** A command with its id. See `CommandEnvelope` for `clientChose`. */
export interface CommandRequest {
  readonly commandId: CommandId;
  readonly clientChose: boolean;
  readonly command: Command;
}

/** How long to avoid a node that had no responder. The next heartbeats will show whether it is still alive. */
export const suspectMs = 200;

/** The outcome of one attempt: a reply, `not-handled` (it definitely had no effect) or `lost` (it may have been executed). */
export type Outcome = { readonly reply: CommandReply } | 'not-handled' | 'lost';

export interface AttemptPorts {
  readonly transport: Transport;
  readonly space: string;
  readonly membership: MembersView;
  readonly decider: Decider;
  readonly clock: Clock;
  readonly logger: Logger;
}

/**
 * Sends up to `limits.commandsTogetherMax` commands of one user, in one message, to the owner of the user's shard.
 * Returns one outcome per command, in order.
 * @throws {CommandRefused}
 * @throws {MessageTooLarge}
 */
export type SendOnce = (userId: UserId, commands: NonEmpty<CommandRequest>, timeoutMs: number) => Promise<readonly Outcome[]>;

export function createSendOnce(ports: AttemptPorts): SendOnce {
  const { membership, logger, decider } = ports;
  const request = createRequests(ports);
  const isSupported = (commands: readonly CommandRequest[]) => requiredFormat(commands, decider) <= membership.supportedVersions().messages;

  return async function sendOnce(userId, commands, timeoutMs) {
    // During a rolling upgrade, hold back the commands that some node does not support. The others are retried without them.
    if (!isSupported(commands)) return commands.map((each) => (isSupported([each]) ? 'not-handled' : upgradeInProgress));
    const shard = shardOf(userId);
    const owner = membership.ownerOf(shard);
    if (owner === undefined) return commands.map(() => 'not-handled');
    const deadline = deadlineFor(owner, ports.clock.monotonicMs() + timeoutMs);
    const [first, ...others] = commands.map((each): CommandEnvelope => ({ userId, deadline, ...each }));
    try {
      const message = await request(owner.id, shard, commandMessage([first!, ...others], decider), timeoutMs);
      const replies = readReplyMessage(message, decider);
      if (typeof replies !== 'string' && replies.length === commands.length) return replies.map((reply) => ({ reply }));
      if (replies === 'placed-elsewhere') return commands.map(() => 'not-handled');
      const refusal = typeof replies === 'string' ? replies : 'malformed';
      const { type } = commands[0].command;
      logger.error({ node: owner.id, refusal, command: type, commands: commands.length }, 'an actor node refused a command');
      if (refusal === 'malformed') throw new CommandRefused(`no actor node understands this ${type}`);
      return commands.map(() => 'not-handled');
    } catch (error) {
      if (error instanceof NoResponders) return commands.map(() => 'not-handled');
      if (error instanceof RequestTimeout || error instanceof TransportClosed) return commands.map(() => 'lost');
      throw error;
    }
  };
}

const upgradeInProgress: Outcome = { reply: { outcome: 'unavailable', reason: 'upgrade-in-progress' } };

/** Converts a time on this node's monotonic clock to the owner's clocks (see `deadline.ts`). */
function deadlineFor({ clockOffset }: Peer, endsAt: number) {
  const expiresAt = endsAt - commandDriftMs;
  return { monotonicMs: expiresAt + clockOffset.monotonicMs, wallMs: expiresAt + clockOffset.wallMs };
}

/** Returns a request function that fails early when membership shows that no reply can arrive. */
function createRequests({ transport, space, clock, membership }: AttemptPorts) {
  const waiting = new Set<{ readonly nodeId: string; readonly losses: number; readonly fail: (error: Error) => void }>();
  /** Maps a node id to the monotonic time until which it is avoided. */
  const suspects = new Map<string, number>();

  membership.onChange(() => {
    for (const id of suspects.keys()) if (!membership.isReachable(id)) suspects.delete(id);
    for (const { nodeId, losses, fail } of waiting) {
      if (membership.isReachable(nodeId) && membership.disconnectCount(nodeId) === losses) continue;
      fail(new RequestTimeout(`${nodeId} has left the cluster, is partitioned, or lost its connection`));
    }
  });

  return async function request(nodeId: string, shard: number, message: Message, timeoutMs: number): Promise<Message> {
    if ((suspects.get(nodeId) ?? -Infinity) > clock.monotonicMs()) throw new NoResponders(`${nodeId} did not respond a moment ago`);
    let end = () => {};
    const failed = new Promise<never>((_resolve, fail) => {
      const entry = { nodeId, losses: membership.disconnectCount(nodeId), fail };
      waiting.add(entry);
      end = () => waiting.delete(entry);
    });
    try {
      return await Promise.race([transport.request(commandSubject(space, nodeId, shard), message, { timeoutMs }), failed]);
    } catch (error) {
      if (error instanceof NoResponders) suspects.set(nodeId, clock.monotonicMs() + suspectMs);
      throw error;
    } finally {
      end();
    }
  };
}

/** An actor node could not parse a command. This is a bug: the sender should have validated the input. */
export class CommandRefused extends Error {
  readonly code = 'COMMAND_REFUSED';
  override readonly name = 'CommandRefused';
}
