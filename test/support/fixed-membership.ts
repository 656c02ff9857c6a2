import { readClocks } from '../../src/actors/deadline.ts';
import { newestFormat } from '../../src/actors/messages.ts';
import type { Membership } from '../../src/actors/cluster/members.ts';
import type { Clock } from '../../src/platform/clock.ts';
import { eventTypes } from '../../src/network/events.ts';
import { newestGeneration } from '../../src/events/codec.ts';
import { decider } from '../../src/network/commands.ts';

/** A static single-node membership. The node owns all shards until it leaves. */
export function fixedMembership(clock: Clock, nodeId = 'only'): Membership {
  const never = new AbortController().signal;
  let serves = true;
  return {
    nodeId,
    members: () => [],
    ownerOf() {
      const { monotonicMs, wallMs } = readClocks(clock);
      return serves ? { id: nodeId, clockOffset: { monotonicMs: 0, wallMs: wallMs - monotonicMs } } : undefined;
    },
    owns: () => serves,
    isPartitioned: () => false,
    isReachable: () => true,
    disconnectCount: () => 0,
    supportedVersions: () => ({ events: newestGeneration(eventTypes), messages: newestFormat(decider.formats) }),
    onChange: () => () => {},
    nextChange: () => never,
    settled: () => Promise.resolve(),
    serve() {},
    setRun() {},
    leave() {
      serves = false;
    },
    stop: () => Promise.resolve(),
  };
}
