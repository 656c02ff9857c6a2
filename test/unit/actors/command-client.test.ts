import { describe, expect, test } from 'vitest';
import {
  replyMessage,
  newestFormat,
  readCommandMessage,
  refusalMessage,
  type CommandReply,
  type CommandEnvelope,
} from '../../../src/actors/messages.ts';
import { commandDriftMs } from '../../../src/actors/deadline.ts';
import type { Command } from '../../../src/actors/decider.ts';
import { CommandRefused, type CommandRequest } from '../../../src/actors/command-attempt.ts';
import {
  commandBackoffMsMax,
  commandBackoffMsMin,
  commandStuckMs,
  attemptTimeoutMs,
  createCommandClient,
} from '../../../src/actors/command-client.ts';
import type { CommandId } from '../../../src/events/ids.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { limits } from '../../../src/config/limits.ts';
import { seededRandom } from '../../../src/platform/random.ts';
import {
  MessageTooLarge,
  NoResponders,
  RequestTimeout,
  TransportClosed,
  type Message,
  type Transport,
} from '../../../src/transport/transport.ts';
import { createSimulatedClock } from '../../simulation/simulated-clock.ts';
import { fixedMembership } from '../../support/fixed-membership.ts';
import { ann, bob, post1 } from '../../support/given.ts';
import { decider } from '../../../src/network/commands.ts';

const followBob = { type: 'FollowUser', followeeId: bob } as const;
const logId = 'x';
const accepted = { outcome: 'accepted', position: { logId: 'x', commit: 1, index: 0 }, repeated: false } as CommandReply;
const rejected: CommandReply = { outcome: 'rejected', rejection: 'handle-taken' };
const overloaded: CommandReply = { outcome: 'overloaded', retryAfterMs: 300 };

/** The result of one attempt: an immediate reply, or an error after a delay. */
type Outcome = CommandReply | Message | { readonly after: number; readonly error: Error } | ((sinceMs: number) => CommandReply);
const logUnavailable: CommandReply = { outcome: 'unavailable', reason: 'log-unavailable' };
const noResponders: Outcome = { after: 0, error: new NoResponders('none') };
const timeOut: Outcome = { after: Infinity, error: new RequestTimeout('late') };
const closed: Outcome = { after: 1, error: new TransportClosed('closed') };

interface SendOptions {
  readonly commandId?: CommandId;
  readonly deadlineMs?: number;
  readonly seed?: number;
  /** How long the node is partitioned from the others. */
  readonly cutOffMs?: number;
  /** How long `canAppend` takes. */
  readonly canAppendMs?: number;
}

/** Sends a command over a transport that produces `outcomes` in order, and then repeats the last one. */
async function send(outcomes: readonly Outcome[], { seed = 1, cutOffMs = 0, canAppendMs = 0, ...options }: SendOptions = {}) {
  const clock = createSimulatedClock();
  const startedAt = clock.now();
  const attempts: { at: number; timeoutMs: number; envelope: CommandEnvelope }[] = [];
  const request: Transport['request'] = async (_subject, message, { timeoutMs }) => {
    const outcome = outcomes[Math.min(attempts.length, outcomes.length - 1)]!;
    const envelopes = readCommandMessage(message, decider) as readonly CommandEnvelope[];
    attempts.push({ at: clock.now() - startedAt, timeoutMs, envelope: envelopes[0]! });
    if (typeof outcome === 'function') return replyMessage([outcome(clock.now() - startedAt)], message.format);
    if ('outcome' in outcome) return replyMessage([outcome], message.format);
    if ('type' in outcome) return outcome;
    await clock.sleep(Math.min(outcome.after, timeoutMs));
    throw outcome.error;
  };
  const client = createCommandClient({
    decider,
    transport: { request } as Transport,
    space: 's',
    membership: { ...fixedMembership(clock), isPartitioned: () => clock.now() - startedAt < cutOffMs },
    canAppend: () => canAppendMs === 0 || clock.sleep(canAppendMs).then(() => true),
    clock,
    random: seededRandom(seed),
    logger: silentLogger,
  });
  let result: { reply?: CommandReply; commandId?: CommandId; error?: unknown } | undefined;
  void client.send(ann, followBob, options).then(
    (value) => (result = value),
    (error: unknown) => (result = { error }),
  );
  await clock.runUntil(() => result !== undefined, 60_000);
  return { ...result, attempts, tookMs: clock.now() - startedAt, startedAt };
}

test('does not retry an accepted or rejected command', async () => {
  expect(await send([accepted])).toMatchObject({ reply: accepted, tookMs: 0, attempts: [{ timeoutMs: 5_000 }] });
  expect(await send([rejected])).toMatchObject({ reply: rejected, tookMs: 0 });
});

describe('several commands of one user', () => {
  const wanted = (name: string): CommandRequest => ({ commandId: name as CommandId, clientChose: false, command: followBob });

  /** `network` supplies the result for each message. `sent` lists the command ids in each. */
  async function sendAll(names: string, network: (names: string, attempts: number) => readonly CommandReply[] | Error | Message) {
    const clock = createSimulatedClock();
    const sent: string[] = [];
    const request: Transport['request'] = async (_subject, message) => {
      const ids = (readCommandMessage(message, decider) as readonly CommandEnvelope[]).map(({ commandId }) => commandId).join('');
      const outcome = network(ids, sent.push(ids));
      if (outcome instanceof Error) throw outcome;
      return 'type' in outcome ? outcome : replyMessage(outcome, message.format);
    };
    const ports = { space: 's', membership: fixedMembership(clock), clock, random: seededRandom(1), logger: silentLogger };
    const client = createCommandClient({ decider, ...ports, transport: { request } as Transport });
    const [first, ...others] = [...names].map(wanted);
    let result: unknown;
    void client.sendAll(ann, [first!, ...others]).then(
      (replies) => (result = replies),
      (error: unknown) => (result = error),
    );
    await clock.runUntil(() => result !== undefined, 60_000);
    return { result, sent };
  }
  const allAccepted = (names: string) =>
    [...names].map((_name, n) => ({ ...accepted, position: { logId, commit: n, index: 0 } }) as CommandReply);

  test('are sent in one message, and each gets its own reply', async () => {
    const { result, sent } = await sendAll('abc', allAccepted);
    expect(sent).toEqual(['abc']);
    expect(result).toEqual(allAccepted('abc'));
  });

  test('are retried individually unless they were accepted or rejected', async () => {
    const { result, sent } = await sendAll('abcd', (names, attempts) =>
      attempts === 1 ? [accepted, rejected, overloaded, { outcome: 'unknown' }] : allAccepted(names),
    );
    expect(sent.toSorted()).toEqual(['abcd', 'c', 'd']);
    expect(result).toMatchObject([accepted, rejected, { outcome: 'accepted' }, { outcome: 'accepted' }]);
  });

  test('are all retried if their message is lost, and a rejection is final only once the lost attempt has expired', async () => {
    const { result, sent } = await sendAll('ab', (names, attempts) => {
      if (attempts === 1) return new TransportClosed('closed');
      return names === 'a' ? [rejected] : [accepted];
    });
    expect(result).toEqual([rejected, accepted]);
    expect(sent.filter((names) => names === 'a').length).toBeGreaterThan(1);
    expect(sent.filter((names) => names === 'b')).toHaveLength(1);
  });

  test('are sent individually if the message is too large', async () => {
    const { result, sent } = await sendAll('abc', (names) => (names.length > 1 ? new MessageTooLarge('too large') : allAccepted(names)));
    expect(sent.filter((names) => names.length === 1)).toEqual(['a', 'b', 'c']);
    expect(result).toEqual([...'abc'].flatMap(allAccepted));
  });

  test('throw if there are fewer replies than commands', async () => {
    const { result } = await sendAll('ab', () => [accepted]);
    expect(result).toBeInstanceOf(CommandRefused);
  });
});

test('holds back a command that some node does not support yet, and still sends the others', async () => {
  const clock = createSimulatedClock();
  const sent: CommandEnvelope[] = [];
  const request: Transport['request'] = async (_subject, message) => {
    sent.push(...(readCommandMessage(message, decider) as readonly CommandEnvelope[]));
    return replyMessage([accepted], message.format);
  };
  const ports = { space: 's', membership: fixedMembership(clock), clock, random: seededRandom(1), logger: silentLogger };
  const formats = { ...decider.formats, CreatePost: newestFormat(decider.formats) + 1 };
  const client = createCommandClient({ decider: { ...decider, formats }, ...ports, transport: { request } as Transport });
  const upgrading: CommandReply = { outcome: 'unavailable', reason: 'upgrade-in-progress' };
  const post: Command = { type: 'CreatePost', postId: post1, text: 'new' };
  const replies: unknown[] = [];
  void client.send(ann, post).then(({ reply }) => replies.push(reply));
  await clock.runUntil(() => replies.length === 1, 60_000);
  const wanted = [post, followBob].map((command, n) => ({ commandId: `c${n}` as CommandId, clientChose: false, command }));
  void client.sendAll(ann, [wanted[0]!, wanted[1]!]).then((both) => replies.push(both));
  await clock.runUntil(() => replies.length === 2, 60_000);
  expect(replies).toEqual([upgrading, [upgrading, accepted]]);
  expect(sent.map(({ command }) => command)).toEqual([followBob]);
});

test('sends a client-supplied command id and flags it as such', async () => {
  const chosen = await send([accepted], { commandId: 'mine' as CommandId });
  expect(chosen.commandId).toBe('mine');
  expect(chosen.attempts[0]?.envelope).toMatchObject({ userId: ann, commandId: 'mine', clientChose: true, command: followBob });
  const generated = await send([accepted]);
  expect(generated.attempts[0]?.envelope).toMatchObject({ commandId: generated.commandId, clientChose: false });
});

describe('retries with the same command id', () => {
  test.each<[string, Outcome]>([
    ['no responder', noResponders],
    ['a timeout', timeOut],
    ['a closed connection', closed],
    ['an overloaded actor', overloaded],
    ['a reply from a stopping node', { outcome: 'unavailable', reason: 'stopping' }],
    ['a log outage', { outcome: 'unavailable', reason: 'log-unavailable' }],
    ['an unknown outcome', { outcome: 'unknown' }],
    ['a rejection of a newer format', refusalMessage('newer-format')],
  ])('after %s', async (_what, outcome) => {
    const result = await send([outcome, accepted]);
    expect(result.reply).toEqual(accepted);
    expect(result.attempts).toHaveLength(2);
    expect(result.attempts[0]?.envelope.commandId).toBe(result.attempts[1]?.envelope.commandId);
  });

  test("with exponential backoff, and respects an overloaded actor's retry delay", async () => {
    const { attempts } = await send([{ outcome: 'unavailable', reason: 'stopping' }]);
    const pauses = attempts.slice(1).map(({ at }, n) => at - attempts[n]!.at);
    for (const [n, pause] of pauses.slice(0, -1).entries()) {
      const full = Math.min(commandBackoffMsMax, commandBackoffMsMin * 2 ** n);
      expect(pause).toBeGreaterThanOrEqual(Math.floor(full / 2) - 1);
      expect(pause).toBeLessThanOrEqual(full + 1);
    }
    expect((await send([overloaded, accepted])).tookMs).toBeGreaterThanOrEqual(300);
  });
});

describe('at the deadline', () => {
  test.each<[string, readonly Outcome[], CommandReply]>([
    ['no responder results in "unavailable"', [noResponders], { outcome: 'unavailable', reason: 'stopping' }],
    ['overloaded stays overloaded', [overloaded], overloaded],
    [
      'unavailable stays unavailable',
      [{ outcome: 'unavailable', reason: 'deadline-passed' }],
      { outcome: 'unavailable', reason: 'deadline-passed' },
    ],
    ['a log outage after a lost attempt leaves the outcome unknown', [timeOut, logUnavailable], { outcome: 'unknown' }],
    ['timeouts leave the outcome unknown', [timeOut], { outcome: 'unknown' }],
    ['one timeout leaves the outcome unknown, despite later overload replies', [timeOut, overloaded], { outcome: 'unknown' }],
    ['unknown stays unknown', [{ outcome: 'unknown' }], { outcome: 'unknown' }],
  ])('%s', async (_what, outcomes, reply) => {
    const result = await send(outcomes, { deadlineMs: 8_000 });
    expect(result.reply).toEqual(reply);
    expect(result.tookMs).toBeLessThanOrEqual(8_001);
    expect(result.tookMs).toBeGreaterThanOrEqual(7_900);
  });

  test('a hung canAppend check results in "unavailable"', async () => {
    const { reply, attempts, tookMs } = await send([accepted], { canAppendMs: Infinity });
    expect([reply, attempts]).toEqual([logUnavailable, []]);
    expect(tookMs).toBeLessThanOrEqual(limits.commandDeadlineMs + 1);
  });

  test.each([0, 700])(
    'every attempt expires before its timeout, so at most one can still run (canAppend takes %i ms)',
    async (canAppendMs) => {
      const { attempts, startedAt } = await send([timeOut], { canAppendMs });
      for (const { at, timeoutMs, envelope } of attempts) {
        const endsAt = startedAt + at + timeoutMs;
        expect(Math.abs(endsAt - commandDriftMs - envelope.deadline.monotonicMs)).toBeLessThanOrEqual(1);
        expect(envelope.deadline.monotonicMs - startedAt).toBeLessThanOrEqual(limits.commandDeadlineMs + 1);
      }
    },
  );
});

describe('a partitioned node', () => {
  test('fails long before the deadline, and sends nothing', async () => {
    const { reply, attempts, tookMs } = await send([accepted], { cutOffMs: Infinity });
    expect(reply).toMatchObject({ outcome: 'unavailable' });
    expect(attempts).toEqual([]);
    expect(tookMs).toBeLessThanOrEqual(commandStuckMs);
  });

  test('sends the command if the partition heals in time', async () => {
    expect((await send([accepted], { cutOffMs: commandStuckMs / 2 })).reply).toEqual(accepted);
  });
});

describe('a log outage', () => {
  test('is reported after a few attempts, long before the deadline', async () => {
    const result = await send([logUnavailable]);
    expect(result.reply).toEqual(logUnavailable);
    expect(result.attempts.length).toBeGreaterThan(3);
    expect(result.tookMs).toBeGreaterThan(commandStuckMs / 4);
    expect(result.tookMs).toBeLessThanOrEqual(commandStuckMs);
  });

  test('goes unnoticed if it ends in time', async () => {
    const result = await send([logUnavailable, logUnavailable, logUnavailable, accepted]);
    expect(result.reply).toEqual(accepted);
  });

  test('is timed from its first error, not from earlier attempts that had no responder', async () => {
    const silent = Array.from({ length: 10 }, () => noResponders);
    const result = await send([...silent, logUnavailable, logUnavailable, accepted]);
    expect(result.reply).toEqual(accepted);
  });
});

test.each([1, 2, 3, 4, 5])('keeps retrying while a newly started node discovers the cluster (seed %i)', async (seed) => {
  const upgrading: CommandReply = { outcome: 'unavailable', reason: 'upgrade-in-progress' };
  const result = await send([(sinceMs) => (sinceMs < limits.memberSilentMs ? upgrading : accepted)], { seed });
  expect(result.reply).toEqual(accepted);
});

test('returns a rejection only once every lost attempt has expired', async () => {
  const result = await send([closed, rejected]);
  expect(result.reply).toEqual(rejected);
  expect(result.tookMs).toBeGreaterThanOrEqual(attemptTimeoutMs);
  expect(result.attempts).toHaveLength(3);
});

test('throws without retrying if the command is malformed', async () => {
  const result = await send([refusalMessage('malformed')]);
  expect(result.error).toBeInstanceOf(CommandRefused);
  expect(result.attempts).toHaveLength(1);
});
