import type { NonEmpty } from '../events/event-log.ts';
import type { CommandId, UserId } from '../events/ids.ts';
import type { Command } from './decider.ts';
import type { Answer } from './messages.ts';
import { settlesWithin } from '../platform/clock.ts';
import { newCommandId } from '../events/ids.ts';
import { limits } from '../config/limits.ts';
import type { Random } from '../platform/random.ts';
import { MessageTooLarge } from '../transport/transport.ts';
import { createTryOnce } from './command-attempt.ts';
import type { Wanted, Outcome, TryPorts } from './command-attempt.ts';

/** What senders of commands (gateway, import, processes) hold. */
export interface CommandClient {
  /**
   * Sends to the user's actor. Trouble that may pass by itself is tried again with the same command id, until the deadline. Then the answer is
   * `unavailable`, `overloaded` or `unknown`: trouble of the network or the log is never thrown.
   * A command id that is handed in counts as chosen by the client, so that even a command that changes nothing is noted in the log. Senders whose ids
   * derive from what they want need no such note: they set `clientChose` to false.
   */
  send(
    userId: UserId,
    command: Command,
    options?: { commandId?: CommandId; clientChose?: boolean; deadlineMs?: number },
  ): Promise<{ answer: Answer; commandId: CommandId }>;
  /** The same for several at once, in their order. They share a message and, where the log can, an append. */
  sendAll(userId: UserId, wanted: NonEmpty<Wanted>): Promise<readonly Answer[]>;
}

// A command is tried until there is an answer that holds, or its time is over. Every try has the same command id, which makes it harmless.
//
// No node begins a try whose time is over (`messages.ts`). So after the time of a lost try has passed, it can no longer be carried out.

/** One try of a command: beyond it another node may have taken over. */
export const commandTryTimeoutMs = 5_000;

/** The pause before a command is sent again: doubled from the first to the second, with jitter. */
export const commandBackOffMinMs = 10;
export const commandBackOffMaxMs = 250;

/**
 * How long a command is tried again while the log takes nothing, this node is cut off, or some node may not know it: an answer comes while somebody still
 * looks at the screen. A node that has just started needs `memberSilentMs` to know all others, so it may well know the command after that.
 */
export const commandStuckMs = limits.memberSilentMs + 2 * commandBackOffMaxMs;

interface Try {
  /** On the monotonic clock: when it began, and past which no node begins it. */
  readonly begunAt: number;
  readonly endsAt: number;
  /** Aborted when the nodes, as this one sees them, are others than at its beginning. */
  readonly change: AbortSignal;
  readonly outcome: Outcome;
}

export interface CommandClientPorts extends TryPorts {
  readonly random: Random;
  /** False while nothing may be appended to the log, whatever the actors say. */
  readonly canAppend?: () => boolean | Promise<boolean>;
}

const refused: Outcome = { answer: { outcome: 'unavailable', reason: 'log-unavailable' } };

export function createCommandClient(ports: CommandClientPorts): CommandClient {
  const { membership, clock, random, canAppend = () => true } = ports;
  const tryOnce = createTryOnce(ports);

  /** What keeps a command from being sent; mostly nothing, and then nobody waits. */
  function obstacle(giveUpAt: number): Outcome | undefined | Promise<Outcome | undefined> {
    // The transport would wait for a connection, and a sender that is told soon can ask elsewhere.
    if (membership.isCutOff()) return 'not-handled';
    const may = canAppend();
    if (typeof may === 'boolean') return may ? undefined : refused;
    // Who takes longer to say yes than the command may take says no.
    return settlesWithin(giveUpAt - clock.monotonicMs(), may, clock).then(async (isKnown) =>
      isKnown && (await may) ? undefined : refused,
    );
  }

  async function tryAll(userId: UserId, wanted: NonEmpty<Wanted>, giveUpAt: number): Promise<readonly Try[]> {
    let unsent = obstacle(giveUpAt);
    if (unsent instanceof Promise) unsent = await unsent;
    const begunAt = clock.monotonicMs();
    const timeoutMs = Math.max(1, Math.min(commandTryTimeoutMs, giveUpAt - begunAt));
    const change = membership.nextChange();
    const outcomes = unsent === undefined ? await tryOnce(userId, wanted, timeoutMs) : wanted.map(() => unsent);
    return outcomes.map((outcome) => ({ begunAt, endsAt: begunAt + timeoutMs, change, outcome }));
  }

  /** Half to all of a time that doubles: senders that were turned away together do not come back together. */
  const backOffMs = (tries: number, leastMs: number) =>
    Math.max(leastMs, Math.min(commandBackOffMaxMs, commandBackOffMinMs * 2 ** tries)) * (0.5 + random.float() / 2);

  /** `first`: how the first try has ended, if there was one. */
  async function tryUntil(giveUpAt: number, userId: UserId, wanted: Wanted, first?: Try): Promise<Answer> {
    let last: Answer = { outcome: 'unavailable', reason: 'stopping' };
    let perhapsDone = false;
    let lostUntil = -Infinity;
    let stuckSince: number | undefined;

    for (let tries = 0; ; tries++) {
      // A try that has no time to be answered would only turn a certain answer into an uncertain one.
      if (tries > 0 && giveUpAt - clock.monotonicMs() < commandBackOffMinMs) return perhapsDone ? { outcome: 'unknown' } : last;
      const { begunAt, endsAt, change, outcome } = (tries === 0 && first) || (await tryAll(userId, [wanted], giveUpAt))[0]!;
      let pauseMs = 0;
      stuckSince = isStuck(outcome) || membership.isCutOff() ? (stuckSince ?? clock.monotonicMs()) : undefined;

      if (outcome === 'lost') {
        perhapsDone = true;
        lostUntil = endsAt;
      } else if (outcome !== 'not-handled') {
        const { answer } = outcome;
        if (answer.outcome === 'accepted') return answer;
        if (answer.outcome === 'rejected') {
          // A rejection is not remembered: a lost try that arrives after it could still be accepted. So ask again when it no longer can.
          if (begunAt >= lostUntil) return answer;
          pauseMs = Math.max(0, lostUntil - clock.monotonicMs());
        } else if (answer.outcome === 'unknown') perhapsDone = true;
        else last = answer;
        if (answer.outcome === 'overloaded') pauseMs = answer.retryAfterMs;
      }

      const restMs = backOffMs(tries, 2 * pauseMs);
      // A log on a full disk or a network seldom recovers, and an upgrade seldom ends, while somebody waits: better a certain answer soon.
      const hasBeenStuck = stuckSince !== undefined && clock.monotonicMs() + restMs - stuckSince > commandStuckMs;
      if (hasBeenStuck && !perhapsDone) return last;
      // Another node may take over any moment, and then there is nothing to wait for.
      const early = typeof outcome === 'string' ? change : undefined;
      await clock.sleep(Math.max(0, Math.min(restMs, giveUpAt - clock.monotonicMs())), early);
    }
  }

  /** The first try of all together, or none where they are too many for a message. */
  async function firstTries(userId: UserId, wanted: NonEmpty<Wanted>, giveUpAt: number): Promise<readonly Try[]> {
    if (wanted.length > limits.commandsTogetherMax) return [];
    try {
      return await tryAll(userId, wanted, giveUpAt);
    } catch (error) {
      if (error instanceof MessageTooLarge) return [];
      throw error;
    }
  }

  return {
    async send(userId, command, options = {}) {
      const commandId = options.commandId ?? newCommandId(random);
      const clientChose = options.clientChose ?? options.commandId !== undefined;
      const giveUpAt = clock.monotonicMs() + (options.deadlineMs ?? limits.commandDeadlineMs);
      return { answer: await tryUntil(giveUpAt, userId, { commandId, clientChose, command }), commandId };
    },

    async sendAll(userId, wanted) {
      const giveUpAt = clock.monotonicMs() + limits.commandDeadlineMs;
      const tries = await firstTries(userId, wanted, giveUpAt);
      const accepted = tries.map(acceptedBy);
      // Most of the time that is all: no promise for each of them.
      if (accepted.length > 0 && accepted.every((answer) => answer !== undefined)) return accepted;
      return Promise.all(wanted.map(async (each, index) => accepted[index] ?? tryUntil(giveUpAt, userId, each, tries[index])));
    },
  };
}

function acceptedBy({ outcome }: Try): Answer | undefined {
  return typeof outcome === 'object' && outcome.answer.outcome === 'accepted' ? outcome.answer : undefined;
}

/** Refused for a reason that seldom ends soon. */
function isStuck(outcome: Outcome): boolean {
  if (typeof outcome === 'string' || outcome.answer.outcome !== 'unavailable') return false;
  return outcome.answer.reason === 'log-unavailable' || outcome.answer.reason === 'upgrade-in-progress';
}
