import { describe, expect, test } from 'vitest';
import { commandDriftMs, type Deadline } from '../../../src/actors/deadline.ts';
import { readCommandMessage, type CommandReply, type CommandEnvelope } from '../../../src/actors/messages.ts';
import { createSendOnce, suspectMs } from '../../../src/actors/command-attempt.ts';
import type { Peer } from '../../../src/actors/cluster/members.ts';
import type { CommandId } from '../../../src/events/ids.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { NoResponders, type Message, type Transport } from '../../../src/transport/transport.ts';
import { shardOf } from '../../../src/transport/subjects.ts';
import { createSimulatedClock } from '../../simulation/simulated-clock.ts';
import { fixedMembership } from '../../support/fixed-membership.ts';
import { ann, bob } from '../../support/given.ts';
import { decider } from '../../../src/network/commands.ts';

const commandRequest = { commandId: 'c1' as CommandId, clientChose: true, command: { type: 'FollowUser', followeeId: bob } } as const;
const reply: CommandReply = { outcome: 'unknown' };
const encodedReply: Message = { type: 'Answer', format: 3, body: [reply] };

/** Sets up a sender for which `owner` has every shard. Requests are recorded, and `respond` supplies their results. */
function setUp(respond: () => Promise<Message> = () => Promise.resolve(encodedReply)) {
  const clock = createSimulatedClock();
  const requests: { subject: string; deadline: Deadline }[] = [];
  const seen: { owner: Peer | undefined; alive: boolean; losses: number } = {
    owner: { id: 'a', clockOffset: { monotonicMs: 0, wallMs: 0 } },
    alive: true,
    losses: 0,
  };
  let changed = () => {};
  const request: Transport['request'] = (subject, message) => {
    const [envelope] = readCommandMessage(message, decider) as readonly [CommandEnvelope];
    requests.push({ subject, deadline: envelope.deadline });
    return respond();
  };
  const membership = {
    ...fixedMembership(clock),
    ownerOf: () => seen.owner,
    isReachable: () => seen.alive,
    disconnectCount: () => seen.losses,
    onChange: (listener: () => void) => {
      changed = listener;
      return () => {};
    },
  };
  const sendOnce = createSendOnce({ decider, transport: { request } as Transport, space: 's', clock, logger: silentLogger, membership });
  const ask = async (userId = ann) => (await sendOnce(userId, [commandRequest], 1_000))[0];
  return { clock, requests, seen, ask, change: () => changed() };
}

test("sends to the shard's current owner", async () => {
  const { requests, seen, ask } = setUp();
  await ask();
  await ask(bob);
  seen.owner = { id: 'b', clockOffset: { monotonicMs: 0, wallMs: 0 } };
  await ask();
  const [annShard, bobShard] = [shardOf(ann), shardOf(bob)];
  expect(requests.map(({ subject }) => subject)).toEqual([
    `starling.s.commands.a.${annShard}`,
    `starling.s.commands.a.${bobShard}`,
    `starling.s.commands.b.${annShard}`,
  ]);
});

test("converts the deadline to the owner's clocks, and makes it expire before the sender's timeout", async () => {
  const { clock, requests, seen, ask } = setUp();
  seen.owner = { id: 'a', clockOffset: { monotonicMs: 300_000, wallMs: -300_000 } };
  await ask();
  const ends = clock.monotonicMs() + 1_000 - commandDriftMs;
  expect(requests[0]?.deadline).toEqual({ monotonicMs: ends + 300_000, wallMs: ends - 300_000 });
});

test('sends nothing if the shard has no owner', async () => {
  const { requests, seen, ask } = setUp();
  seen.owner = undefined;
  expect(await ask()).toBe('not-handled');
  expect(requests).toEqual([]);
});

describe('when the owner', () => {
  test('is declared dead, in-flight commands are reported as lost', async () => {
    const { seen, ask, change } = setUp(() => new Promise(() => {}));
    const lost = ask();
    change();
    seen.alive = false;
    change();
    expect(await lost).toBe('lost');
  });

  test('loses its connection, in-flight commands are reported as lost and later ones are still sent', async () => {
    const replies = [new Promise<Message>(() => {}), Promise.resolve(encodedReply)];
    const { requests, seen, ask, change } = setUp(() => replies.shift()!);
    const lost = ask();
    seen.losses = 1;
    change();
    expect(await lost).toBe('lost');
    change();
    expect(await ask()).toEqual({ reply });
    expect(requests).toHaveLength(2);
  });

  test('has no responder, it is skipped briefly', async () => {
    const { clock, requests, ask } = setUp(() => Promise.reject(new NoResponders('gone')));
    expect(await ask()).toBe('not-handled');
    expect(await ask()).toBe('not-handled');
    expect(requests).toHaveLength(1);
    await clock.advance(suspectMs + 1);
    expect(await ask()).toBe('not-handled');
    expect(requests).toHaveLength(2);
  });
});
