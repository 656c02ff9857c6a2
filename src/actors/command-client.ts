import type { NonEmpty } from '../events/event-log.ts';
import type { Command } from './decider.ts';
import { isStreamDamaged, type CommandReply } from './messages.ts';
import { exponentialBackoffMs } from '../platform/backoff.ts';
import { settlesWithin } from '../platform/clock.ts';
import { newCommandId, type CommandId, type UserId } from '../events/ids.ts';
import { limits } from '../config/limits.ts';
import type { Random } from '../platform/random.ts';
import { MessageTooLarge } from '../transport/transport.ts';
import { createSendOnce, type CommandRequest, type Outcome, type AttemptPorts } from './command-attempt.ts';

/** Sends commands to actors. Used by gateways, imports and background jobs. */
export interface CommandClient {
  /**
   * Sends a command to a user's actor, and retries transient failures with the same command id until the deadline. Network and log failures
   * are never thrown: they result in an `unavailable`, `overloaded` or `unknown` reply.
   *
   * If you pass `commandId`, it counts as chosen by the client, and the command is recorded in the log even if it changes nothing. If the
   * id is derived from the command's content, set `clientChose` to false to skip that record.
   */
  send(
    userId: UserId,
    command: Command,
    options?: { commandId?: CommandId; clientChose?: boolean; deadlineMs?: number },
  ): Promise<{ reply: CommandReply; commandId: CommandId }>;
  /** Like `send`, for several commands in order. They share one message and, if the log supports it, one append. */
  sendAll(userId: UserId, requests: NonEmpty<CommandRequest>): Promise<readonly CommandReply[]>;
}

// A command is retried until it gets a final reply or its deadline passes. Retries are safe because they all use the same command id.
//
// No node starts an attempt after that attempt's deadline (see `deadline.ts`). So once a lost attempt has expired, it can no longer be
// executed.

/** The timeout for one attempt. After this long, another node may have taken over the shard. */
export const attemptTimeoutMs = 5_000;

/** The bounds of the exponential backoff between attempts. */
export const commandBackoffMsMin = 10;
export const commandBackoffMsMax = 250;

/**
 * How long to retry while the log is unavailable, this node is partitioned, or an upgrade is in progress. It is short so that the user gets
 * an error promptly. It exceeds `memberSilentMs` because a new node needs that long to learn which commands the cluster supports.
 */
export const commandStuckMs = limits.memberSilentMs + 2 * commandBackoffMsMax;

interface Attempt {
  /** The start and the deadline of the attempt, on the monotonic clock. */
  readonly startedAt: number;
  readonly endsAt: number;
  /** Aborts if the cluster membership changes after the attempt started. */
  readonly change: AbortSignal;
  readonly outcome: Outcome;
}

export interface CommandClientPorts extends AttemptPorts {
  readonly random: Random;
  /** Returns false to block all commands, regardless of whether the actors would accept them. */
  readonly canAppend?: () => boolean | Promise<boolean>;
}

const logUnavailable: Outcome = { reply: { outcome: 'unavailable', reason: 'log-unavailable' } };

export function createCommandClient(ports: CommandClientPorts): CommandClient {
  const { membership, clock, random, canAppend = () => true } = ports;
  const sendOnce = createSendOnce(ports);

  /** Returns the outcome if commands cannot be sent now, and otherwise undefined. It is synchronous in the common case. */
  function checkCanSend(deadline: number): Outcome | undefined | Promise<Outcome | undefined> {
    // Fail fast instead of letting the transport wait for a connection, so that the client can try another node.
    if (membership.isPartitioned()) return 'not-handled';
    const allowed = canAppend();
    if (typeof allowed === 'boolean') return allowed ? undefined : logUnavailable;
    // If the check does not finish before the command's deadline, treat it as failed.
    return settlesWithin(deadline - clock.monotonicMs(), allowed, clock).then(async (isSettled) =>
      isSettled && (await allowed) ? undefined : logUnavailable,
    );
  }

  async function attemptAll(userId: UserId, requests: NonEmpty<CommandRequest>, deadline: number): Promise<readonly Attempt[]> {
    let unsent = checkCanSend(deadline);
    if (unsent instanceof Promise) unsent = await unsent;
    const startedAt = clock.monotonicMs();
    const timeoutMs = Math.max(1, Math.min(attemptTimeoutMs, deadline - startedAt));
    const change = membership.nextChange();
    const outcomes = unsent === undefined ? await sendOnce(userId, requests, timeoutMs) : requests.map(() => unsent);
    return outcomes.map((outcome) => ({ startedAt, endsAt: startedAt + timeoutMs, change, outcome }));
  }

  /** Exponential backoff with 50–100% jitter, so that senders that failed together do not retry together. */
  const backoffMs = (attempts: number, minMs: number) =>
    Math.max(minMs, exponentialBackoffMs(attempts + 1, commandBackoffMsMin, commandBackoffMsMax)) * (0.5 + random.float() / 2);

  /** `first` is the first attempt, if the caller has already made it as part of a batch. */
  async function retryUntil(deadline: number, userId: UserId, request: CommandRequest, first?: Attempt): Promise<CommandReply> {
    let last: CommandReply = { outcome: 'unavailable', reason: 'stopping' };
    let mayHaveExecuted = false;
    let lostUntil = -Infinity;
    let stuckSince: number | undefined;

    for (let attempts = 0; ; attempts++) {
      // An attempt without enough time for a reply would only turn a definite outcome into an unknown one.
      if (attempts > 0 && deadline - clock.monotonicMs() < commandBackoffMsMin) return mayHaveExecuted ? { outcome: 'unknown' } : last;
      const { startedAt, endsAt, change, outcome } = (attempts === 0 && first) || (await attemptAll(userId, [request], deadline))[0]!;
      let pauseMs = 0;
      stuckSince = isStuck(outcome) || membership.isPartitioned() ? (stuckSince ?? clock.monotonicMs()) : undefined;

      if (outcome === 'lost') {
        mayHaveExecuted = true;
        lostUntil = endsAt;
      } else if (outcome !== 'not-handled') {
        const { reply } = outcome;
        if (reply.outcome === 'accepted' || (isStreamDamaged(reply) && !mayHaveExecuted)) return reply;
        if (reply.outcome === 'rejected') {
          // Rejections are not recorded, so a lost attempt that arrives later could still be accepted. Wait until it has expired, then
          // retry.
          if (startedAt >= lostUntil) return reply;
          pauseMs = Math.max(0, lostUntil - clock.monotonicMs());
        } else if (reply.outcome === 'unknown') mayHaveExecuted = true;
        else last = reply;
        if (reply.outcome === 'overloaded') pauseMs = reply.retryAfterMs;
      }

      const delayMs = backoffMs(attempts, 2 * pauseMs);
      // A full disk, a partition or an upgrade rarely ends while a user is waiting, so return a definite failure early.
      const hasBeenStuck = stuckSince !== undefined && clock.monotonicMs() + delayMs - stuckSince > commandStuckMs;
      if (hasBeenStuck && !mayHaveExecuted) return last;
      // If there was no reply, retry as soon as the membership changes, because the shard may have a new owner.
      const wakeSignal = typeof outcome === 'string' ? change : undefined;
      await clock.sleep(Math.max(0, Math.min(delayMs, deadline - clock.monotonicMs())), wakeSignal);
    }
  }

  /** Makes the first attempt for all commands in one message. Returns no attempts if they do not fit in one. */
  async function firstAttempts(userId: UserId, requests: NonEmpty<CommandRequest>, deadline: number): Promise<readonly Attempt[]> {
    if (requests.length > limits.commandsTogetherMax) return [];
    try {
      return await attemptAll(userId, requests, deadline);
    } catch (error) {
      if (error instanceof MessageTooLarge) return [];
      throw error;
    }
  }

  return {
    async send(userId, command, options = {}) {
      const commandId = options.commandId ?? newCommandId(random);
      const clientChose = options.clientChose ?? options.commandId !== undefined;
      const deadline = clock.monotonicMs() + (options.deadlineMs ?? limits.commandDeadlineMs);
      return { reply: await retryUntil(deadline, userId, { commandId, clientChose, command }), commandId };
    },

    async sendAll(userId, requests) {
      const deadline = clock.monotonicMs() + limits.commandDeadlineMs;
      const attempts = await firstAttempts(userId, requests, deadline);
      const accepted = attempts.map(acceptedReplyOf);
      // Fast path: all commands were accepted, so avoid creating a promise for each.
      if (accepted.length > 0 && accepted.every((reply) => reply !== undefined)) return accepted;
      return Promise.all(requests.map(async (each, index) => accepted[index] ?? retryUntil(deadline, userId, each, attempts[index])));
    },
  };
}

function acceptedReplyOf({ outcome }: Attempt): CommandReply | undefined {
  return typeof outcome === 'object' && outcome.reply.outcome === 'accepted' ? outcome.reply : undefined;
}

/** Returns whether the command failed for a reason that is unlikely to resolve soon. */
function isStuck(outcome: Outcome): boolean {
  if (typeof outcome === 'string' || outcome.reply.outcome !== 'unavailable') return false;
  return outcome.reply.reason === 'log-unavailable' || outcome.reply.reason === 'upgrade-in-progress';
}
