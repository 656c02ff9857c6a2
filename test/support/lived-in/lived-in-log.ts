import { startActorHost } from '../../../src/actors/runtime/host.ts';
import { createCommandClient } from '../../../src/actors/command-client.ts';
import { createMemorySnapshots } from '../../../src/actors/snapshots/snapshots.ts';
import { systemClock } from '../../../src/platform/clock.ts';
import type { EventLog } from '../../../src/events/event-log.ts';
import { createMemoryLog } from '../../../src/events/memory-log.ts';
import { hashPassword } from '../../../src/gateway/sessions/passwords.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { createMetrics } from '../../../src/platform/metrics.ts';
import { seededRandom } from '../../../src/platform/random.ts';
import { createLocalTransport } from '../../../src/transport/local-transport.ts';
import { fixedMembership } from '../fixed-membership.ts';
import { simulateMonth } from './history.ts';
import { password } from './people.ts';
import { decider } from '../../../src/network/commands.ts';
import { eventTypes } from '../../../src/network/events.ts';

/** Creates a log with a month of simulated activity, using real actors. The activity is deterministic, including the ids. */
export async function createLivedInLog(): Promise<EventLog> {
  const random = seededRandom(1);
  let now = Date.UTC(2025, 4, 1);
  const clock = { ...systemClock, now: () => now, pass: (ms: number) => void (now += ms) };
  const ports = { clock, random, logger: silentLogger, metrics: createMetrics(), membership: fixedMembership(clock) };
  const log = createMemoryLog({ eventTypes, random });
  const transport = createLocalTransport(ports);
  const host = await startActorHost({
    decider,
    eventTypes,
    ...ports,
    log,
    transport,
    snapshots: createMemorySnapshots(),
    space: 'lived-in',
  });
  const commands = createCommandClient({ decider, ...ports, transport, space: 'lived-in' });
  await simulateMonth({
    namespace: log.namespace,
    random,
    clock,
    passwordHash: await hashPassword(password),
    async send(user, command) {
      const { reply } = await commands.send(user, command);
      if (reply.outcome !== 'accepted') throw new Error(`${JSON.stringify(command)}: ${JSON.stringify(reply)}`);
    },
  });
  await host.stop();
  await transport.close();
  return log;
}
