import { describe, test } from 'vitest';
import type { UserEvent } from '../../../../src/events/event-types.ts';
import { annRegistered, given, post1 } from '../../../support/given.ts';

describe('ChangeAnswerRule', () => {
  const posted: UserEvent = { type: 'PostCreated', postId: post1, text: 'hello' };
  const change = { type: 'ChangeAnswerRule', postId: post1, rule: 'nobody' } as const;
  const changed: UserEvent = { ...change, type: 'AnswerRuleChanged' };

  test('changes the rule of the user’s own thread', () => given(annRegistered, posted).when(change).isAcceptedWith(changed));
  test('records an unchanged rule again', () => given(annRegistered, posted, changed).when(change).isAcceptedWith(changed));
  test("rejects someone else's thread", () => given(annRegistered).when(change).isRejectedWith('not-your-thread'));
  test('rejects a thread whose first post was deleted', () =>
    given(annRegistered, posted, { type: 'PostDeleted', postId: post1 }).when(change).isRejectedWith('post-not-found'));
});

test.each([
  ['HideAnswer', 'AnswerHidden'],
  ['UnhideAnswer', 'AnswerUnhidden'],
  ['LeaveThread', 'ThreadLeft'],
  ['RejoinThread', 'ThreadRejoined'],
] as const)('%s records %s every time, because actors do not track threads', (type, eventType) => {
  const event = { type: eventType, postId: post1 };
  given(annRegistered).when({ type, postId: post1 }).isAcceptedWith(event);
  given(annRegistered, event).when({ type, postId: post1 }).isAcceptedWith(event);
});
