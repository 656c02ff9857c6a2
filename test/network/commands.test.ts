import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { entryOf } from '../../src/actors/decider.ts';
import type { Command } from '../../src/actors/decider.ts';
import type { UserState } from '../../src/network/commands.ts';
import type { UserEvent } from '../../src/events/event-types.ts';
import type { PostId } from '../../src/network/model/post-id.ts';
import type { UserId } from '../../src/events/ids.ts';
import { ann, bob, registerAnn } from '../support/given.ts';
import { decider } from '../../src/network/commands.ts';

describe('laws', () => {
  const userIds = Array.from({ length: 5 }, (_, n) => `0b0b0b0b-0000-5000-8000-00000000000${n}` as UserId);
  const postIds = Array.from({ length: 5 }, (_, n) => `01890000-0000-7000-8000-00000000000${n}` as PostId);
  const command: fc.Arbitrary<Command> = fc.oneof(
    fc.constant(registerAnn),
    fc.record({ type: fc.constantFrom('FollowUser', 'UnfollowUser'), followeeId: fc.constantFrom(ann, ...userIds) }),
    fc.record({ type: fc.constant('CreatePost'), postId: fc.constantFrom(...postIds), text: fc.constantFrom('', 'a', 'b') }),
    fc.record({ type: fc.constant('DeletePost'), postId: fc.constantFrom(...postIds), authorId: fc.constantFrom(ann, bob) }),
  );
  const commands = fc.array(command, { maxLength: 40 }).map((rest) => [registerAnn, ...rest]);

  function carryOut(state: UserState, fingerprintFields: Command): { state: UserState; events: readonly UserEvent[] } {
    const decision = decider.decide(fingerprintFields, state);
    const events = decision.accepted ? decision.events : [];
    return { state: events.reduce(decider.evolve, state), events };
  }

  test('a command repeated at once changes nothing', () => {
    fc.assert(
      fc.property(commands, (wishes) => {
        let state = decider.initial(ann);
        for (const fingerprintFields of wishes) {
          ({ state } = carryOut(state, fingerprintFields));
          expect(carryOut(state, fingerprintFields).events).toEqual([]);
        }
      }),
    );
  });

  test('what was recorded tells the same as what was lived through', () => {
    fc.assert(
      fc.property(commands, (wishes) => {
        let lived = decider.initial(ann);
        const recorded: UserEvent[] = [];
        for (const fingerprintFields of wishes) {
          const step = carryOut(lived, fingerprintFields);
          lived = step.state;
          recorded.push(...step.events);
        }
        expect(described(recorded.reduce(decider.evolve, decider.initial(ann)))).toEqual(described(lived));
      }),
    );
  });

  test('commands about different things do not change what is decided on each other', () => {
    fc.assert(
      fc.property(commands, command, command, (wishes, one, other) => {
        const topics = [one, other].map((each) => entryOf(each, decider).conflictKey(each));
        fc.pre(topics[0] !== topics[1] && !topics.includes(undefined));
        let state = decider.initial(ann);
        for (const earlier of wishes) ({ state } = carryOut(state, earlier));
        const before = decider.decide(other, state);
        ({ state } = carryOut(state, one));
        expect(decider.decide(other, state)).toEqual(before);
      }),
    );
  });

  test('deciding changes nothing', () => {
    fc.assert(
      fc.property(commands, command, (wishes, fingerprintFields) => {
        let state = decider.initial(ann);
        for (const earlier of wishes) ({ state } = carryOut(state, earlier));
        const before = described(state);
        expect(decider.decide(fingerprintFields, state)).toEqual(decider.decide(fingerprintFields, state));
        expect(described(state)).toEqual(before);
      }),
    );
  });
});

function described(state: UserState) {
  const { registered, followees, posts, deletedPosts } = state;
  return { registered, followees: followees?.packed(), posts: posts?.packed(), deletedPosts: deletedPosts?.packed() };
}
