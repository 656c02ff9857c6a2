import { fc } from '../support/fast-check.ts';
import { describe, expect, test } from 'vitest';
import { definitionOf, type Command } from '../../src/actors/decider.ts';
import type { UserEvent } from '../../src/events/event-types.ts';
import type { PostId } from '../../src/network/model/values/post-id.ts';
import type { UserId } from '../../src/events/ids.ts';
import { ann, bob, registerAnn } from '../support/given.ts';
import { decider, type UserState } from '../../src/network/commands.ts';

describe('properties of the decider', () => {
  const userIds = Array.from({ length: 5 }, (_, n) => `0b0b0b0b-0000-5000-8000-00000000000${n}` as UserId);
  const postIds = Array.from({ length: 5 }, (_, n) => `01890000-0000-7000-8000-00000000000${n}` as PostId);
  const command: fc.Arbitrary<Command> = fc.oneof(
    fc.constant(registerAnn),
    fc.record({ type: fc.constantFrom('FollowUser', 'UnfollowUser'), followeeId: fc.constantFrom(ann, ...userIds) }),
    fc.record({ type: fc.constant('CreatePost'), postId: fc.constantFrom(...postIds), text: fc.constantFrom('', 'a', 'b') }),
    fc.record({ type: fc.constant('DeletePost'), postId: fc.constantFrom(...postIds), authorId: fc.constantFrom(ann, bob) }),
  );
  const commands = fc.array(command, { maxLength: 40 }).map((rest) => [registerAnn, ...rest]);

  function execute(state: UserState, next: Command): { state: UserState; events: readonly UserEvent[] } {
    const decision = decider.decide(next, state);
    const events = decision.accepted ? decision.events : [];
    return { state: events.reduce(decider.evolve, state), events };
  }

  test('repeating a command immediately records nothing', async () => {
    await fc.assert(
      fc.property(commands, (history) => {
        let state = decider.initial(ann);
        for (const next of history) {
          ({ state } = execute(state, next));
          expect(execute(state, next).events).toEqual([]);
        }
      }),
    );
  });

  test('replaying the recorded events restores the state', async () => {
    await fc.assert(
      fc.property(commands, (history) => {
        let state = decider.initial(ann);
        const recorded: UserEvent[] = [];
        for (const next of history) {
          const step = execute(state, next);
          state = step.state;
          recorded.push(...step.events);
        }
        expect(snapshotOf(recorded.reduce(decider.evolve, decider.initial(ann)))).toEqual(snapshotOf(state));
      }),
    );
  });

  test('commands with different conflict keys do not affect each other', async () => {
    await fc.assert(
      fc.property(commands, command, command, (history, one, other) => {
        const keys = [one, other].map((each) => definitionOf(each, decider).conflictKey(each));
        fc.pre(keys[0] !== keys[1] && !keys.includes(undefined));
        let state = decider.initial(ann);
        for (const earlier of history) ({ state } = execute(state, earlier));
        const before = decider.decide(other, state);
        ({ state } = execute(state, one));
        expect(decider.decide(other, state)).toEqual(before);
      }),
    );
  });

  test('deciding is deterministic and leaves the state unchanged', async () => {
    await fc.assert(
      fc.property(commands, command, (history, next) => {
        let state = decider.initial(ann);
        for (const earlier of history) ({ state } = execute(state, earlier));
        const before = snapshotOf(state);
        expect(decider.decide(next, state)).toEqual(decider.decide(next, state));
        expect(snapshotOf(state)).toEqual(before);
      }),
    );
  });
});

function snapshotOf(state: UserState) {
  const { registered, followees, posts, deletedPosts } = state;
  return { registered, followees: followees?.packed(), posts: posts?.packed(), deletedPosts: deletedPosts?.packed() };
}
