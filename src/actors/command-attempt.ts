import type { NonEmpty } from '../events/event-log.ts';
import type { CommandId, UserId } from '../events/ids.ts';
import type { Command, Decider } from './decider.ts';
import type { Answer, CommandEnvelope } from './messages.ts';
import { NoResponders, RequestTimeout, TransportClosed } from '../transport/transport.ts';
import { commandSubject, shardOf } from '../transport/subjects.ts';
import type { Clock } from '../platform/clock.ts';
import type { Logger } from '../platform/logger.ts';
import type { Message, Transport } from '../transport/transport.ts';
import type { MembersView, Peer } from './cluster/members.ts';
import { commandDriftMs } from './deadline.ts';
import { commandMessage, formatOf, readAnswerMessage } from './messages.ts';

/** A command for somebody, whose id the sender chose. */
export interface Wanted {
  readonly commandId: CommandId;
  readonly clientChose: boolean;
  readonly command: Command;
}

/** How long a node that did not respond is not asked again: a heartbeat or two decide what becomes of it. */
export const suspectMs = 200;

/** How one try of a command ended: with an answer; certainly without effect; or nobody knows. */
export type Outcome = { readonly answer: Answer } | 'not-handled' | 'lost';

export interface TryPorts {
  readonly transport: Transport;
  readonly space: string;
  readonly membership: MembersView;
  readonly decider: Decider;
  readonly clock: Clock;
  readonly logger: Logger;
}

/**
 * Sends commands of one user, at most `limits.commandsTogetherMax`, in one message to the node that owns the user's shard. An outcome for each, in
 * their order. @throws {CommandRefused} @throws {MessageTooLarge}
 */
export type TryOnce = (userId: UserId, wanted: NonEmpty<Wanted>, timeoutMs: number) => Promise<readonly Outcome[]>;

export function createTryOnce(ports: TryPorts): TryOnce {
  const { membership, logger, decider } = ports;
  const request = createRequests(ports);
  const isKnown = (wanted: readonly Wanted[]) => formatOf(wanted, decider) <= membership.understood().messages;

  return async function tryOnce(userId, wanted, timeoutMs) {
    // While a cluster is upgraded: a command that some node does not know waits, and the others go without it.
    if (!isKnown(wanted)) return wanted.map((each) => (isKnown([each]) ? 'not-handled' : upgradeInProgress));
    const shard = shardOf(userId);
    const owner = membership.ownerOf(shard);
    if (owner === undefined) return wanted.map(() => 'not-handled');
    const deadline = deadlineFor(owner, ports.clock.monotonicMs() + timeoutMs);
    const [first, ...others] = wanted.map((each): CommandEnvelope => ({ userId, deadline, ...each }));
    try {
      const reply = await request(owner.id, shard, commandMessage([first!, ...others], decider), timeoutMs);
      const answers = readAnswerMessage(reply, decider);
      if (typeof answers !== 'string' && answers.length === wanted.length) return answers.map((answer) => ({ answer }));
      if (answers === 'placed-elsewhere') return wanted.map(() => 'not-handled');
      const refusal = typeof answers === 'string' ? answers : 'malformed';
      const { type } = wanted[0].command;
      logger.error({ node: owner.id, refusal, command: type, commands: wanted.length }, 'an actor node refused a command');
      if (refusal === 'malformed') throw new CommandRefused(`no actor node understands this ${type}`);
      return wanted.map(() => 'not-handled');
    } catch (error) {
      if (error instanceof NoResponders) return wanted.map(() => 'not-handled');
      if (error instanceof RequestTimeout || error instanceof TransportClosed) return wanted.map(() => 'lost');
      throw error;
    }
  };
}

const upgradeInProgress: Outcome = { answer: { outcome: 'unavailable', reason: 'upgrade-in-progress' } };

/** A moment of this node's monotonic clock, told in the clocks of the owner. */
function deadlineFor({ ahead }: Peer, endsAt: number) {
  const overAt = endsAt - commandDriftMs;
  return { monotonicMs: overAt + ahead.monotonicMs, wallMs: overAt + ahead.wallMs };
}

/** Requests to nodes that give up as soon as no answer can come any more. */
function createRequests({ transport, space, clock, membership }: TryPorts) {
  const waiting = new Set<{ readonly nodeId: string; readonly losses: number; readonly fail: (error: Error) => void }>();
  /** Until when a node that did not respond is not asked again; on the monotonic clock. */
  const suspects = new Map<string, number>();

  membership.onChange(() => {
    for (const id of suspects.keys()) if (!membership.isAnswering(id)) suspects.delete(id);
    for (const { nodeId, losses, fail } of waiting) {
      if (membership.isAnswering(nodeId) && membership.lossesOf(nodeId) === losses) continue;
      fail(new RequestTimeout(`${nodeId} left, does not hear, or has lost its connection`));
    }
  });

  return async function request(nodeId: string, shard: number, message: Message, timeoutMs: number): Promise<Message> {
    if ((suspects.get(nodeId) ?? -Infinity) > clock.monotonicMs()) throw new NoResponders(`${nodeId} did not respond a moment ago`);
    let end = () => {};
    const failed = new Promise<never>((_resolve, fail) => {
      const entry = { nodeId, losses: membership.lossesOf(nodeId), fail };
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

/** A bug of ours: the sender made a command that its constructor should not have let through. */
export class CommandRefused extends Error {
  readonly code = 'COMMAND_REFUSED';
  override readonly name = 'CommandRefused';
}
