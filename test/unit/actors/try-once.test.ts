import { describe, expect, test } from 'vitest';
import { commandDriftMs } from '../../../src/actors/deadline.ts';
import { readCommandMessage } from '../../../src/actors/messages.ts';
import type { CommandReply, CommandEnvelope } from '../../../src/actors/messages.ts';
import type { Deadline } from '../../../src/actors/deadline.ts';
import { createSendOnce, suspectMs } from '../../../src/actors/command-attempt.ts';
import type { Peer } from '../../../src/actors/cluster/members.ts';
import type { CommandId } from '../../../src/events/ids.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { NoResponders } from '../../../src/transport/transport.ts';
import { shardOf } from '../../../src/transport/subjects.ts';
import type { Message, Transport } from '../../../src/transport/transport.ts';
import { createSimulatedClock } from '../../simulation/simulated-clock.ts';
import { fixedMembership } from '../../support/fixed-membership.ts';
import { ann, bob } from '../../support/given.ts';
import { decider } from '../../../src/network/commands.ts';

const wanted = { commandId: 'c1' as CommandId, clientChose: true, command: { type: 'FollowUser', followeeId: bob } } as const;
const reply: CommandReply = { outcome: 'unknown' };
const encodedReply: Message = { type: 'Answer', format: 3, body: [reply] };

/** A node that sees `owner` own everything; what was asked is noted, and `respond` says how the transport takes it. */
function setUp(respond: () => Promise<Message> = () => Promise.resolve(encodedReply)) {
  const clock = createSimulatedClock();
  const asked: { subject: string; deadline: Deadline }[] = [];
  const seen: { owner: Peer | undefined; alive: boolean; losses: number } = {
    owner: { id: 'a', clockOffset: { monotonicMs: 0, wallMs: 0 } },
    alive: true,
    losses: 0,
  };
  let changed = () => {};
  const request: Transport['request'] = (subject, message) => {
    const [envelope] = readCommandMessage(message, decider) as readonly [CommandEnvelope];
    asked.push({ subject, deadline: envelope.deadline });
    return respond();
  };
  const membership = {
    ...fixedMembership(clock),
    ownerOf: () => seen.owner,
    isReachable: () => seen.alive,
    lossesOf: () => seen.losses,
    onChange: (listener: () => void) => {
      changed = listener;
      return () => {};
    },
  };
  const tryOnce = createSendOnce({ decider, transport: { request } as Transport, space: 's', clock, logger: silentLogger, membership });
  const ask = async (userId = ann) => (await tryOnce(userId, [wanted], 1_000))[0];
  return { clock, asked, seen, ask, change: () => changed() };
}

test('the owner is asked, and the next one when it changes', async () => {
  const { asked, seen, ask } = setUp();
  await ask();
  await ask(bob);
  seen.owner = { id: 'b', clockOffset: { monotonicMs: 0, wallMs: 0 } };
  await ask();
  const [ofAnn, ofBob] = [shardOf(ann), shardOf(bob)];
  expect(asked.map(({ subject }) => subject)).toEqual([
    `starling.s.commands.a.${ofAnn}`,
    `starling.s.commands.a.${ofBob}`,
    `starling.s.commands.b.${ofAnn}`,
  ]);
});

test('a deadline is told in the clocks of the owner, and ends before the time of the sender does', async () => {
  const { clock, asked, seen, ask } = setUp();
  seen.owner = { id: 'a', clockOffset: { monotonicMs: 300_000, wallMs: -300_000 } };
  await ask();
  const ends = clock.monotonicMs() + 1_000 - commandDriftMs;
  expect(asked[0]?.deadline).toEqual({ monotonicMs: ends + 300_000, wallMs: ends - 300_000 });
});

test('without an owner nobody is asked', async () => {
  const { asked, seen, ask } = setUp();
  seen.owner = undefined;
  expect(await ask()).toBe('not-handled');
  expect(asked).toEqual([]);
});

describe('a node that', () => {
  test('is held dead while it is asked has lost the command: nobody waits for its answer any more', async () => {
    const { seen, ask, change } = setUp(() => new Promise(() => {}));
    const lost = ask();
    change();
    seen.alive = false;
    change();
    expect(await lost).toBe('lost');
  });

  test('has lost its connection since it was asked gives no answer any more, and is asked again', async () => {
    const answers = [new Promise<Message>(() => {}), Promise.resolve(encodedReply)];
    const { asked, seen, ask, change } = setUp(() => answers.shift()!);
    const lost = ask();
    seen.losses = 1;
    change();
    expect(await lost).toBe('lost');
    change();
    expect(await ask()).toEqual({ reply });
    expect(asked).toHaveLength(2);
  });

  test('does not respond is left alone for a moment', async () => {
    const { clock, asked, ask } = setUp(() => Promise.reject(new NoResponders('gone')));
    expect(await ask()).toBe('not-handled');
    expect(await ask()).toBe('not-handled');
    expect(asked).toHaveLength(1);
    await clock.advance(suspectMs + 1);
    expect(await ask()).toBe('not-handled');
    expect(asked).toHaveLength(2);
  });
});
