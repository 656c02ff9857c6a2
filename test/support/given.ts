import { expect } from 'vitest';
import type { Command, Rejection } from '../../src/actors/decider.ts';
import { readClocks, type Deadline } from '../../src/actors/deadline.ts';
import type { Clock } from '../../src/platform/clock.ts';
import type { UserEvent } from '../../src/events/event-types.ts';
import type { AccountKey } from '../../src/platform/handle.ts';
import type { UserId } from '../../src/events/ids.ts';
import type { PostId } from '../../src/network/model/values/post-id.ts';
import { decider } from '../../src/network/commands.ts';

// Shared fixtures.
export const ann = '0a0a0a0a-0000-5000-8000-000000000001' as UserId;
export const bob = '0b0b0b0b-0000-5000-8000-000000000002' as UserId;
export const post1 = '01890000-0000-7000-8000-000000000001' as PostId;
export const post2 = '01890000-0000-7000-8000-000000000002' as PostId;

export const annRegistered: UserEvent = { type: 'UserRegistered', handle: 'ann' as AccountKey, name: 'Ann', passwordHash: '$argon2id$1' };
export const registerAnn: Command = { type: 'RegisterUser', handle: 'ann' as AccountKey, name: 'Ann', passwordHash: '$argon2id$2' };

/** Returns a deadline `ms` from now on the given clock. */
export function deadlineIn(clock: Clock, ms: number): Deadline {
  const { monotonicMs, wallMs } = readClocks(clock);
  return { monotonicMs: monotonicMs + ms, wallMs: wallMs + ms };
}

/** Given-when-then assertions on Ann's decider: `given(annRegistered).when(follow).isAcceptedWith(followed)`. */
export function given(...events: readonly UserEvent[]) {
  return {
    when(command: Command) {
      const decision = decider.decide(command, events.reduce(decider.evolve, decider.initial(ann)));
      return {
        isRejectedWith: (rejection: Rejection) => expect(decision).toEqual({ accepted: false, rejection }),
        isAcceptedWith: (...recorded: readonly UserEvent[]) => expect(decision).toEqual({ accepted: true, events: recorded }),
        isAcceptedWithNothingToRecord: () => expect(decision).toEqual({ accepted: true, events: [] }),
      };
    },
  };
}
