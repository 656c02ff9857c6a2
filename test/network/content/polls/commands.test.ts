import { describe, test } from 'vitest';
import type { UserEvent } from '../../../../src/events/event-types.ts';
import { annRegistered, given, post1, post2 } from '../../../support/given.ts';

describe('Vote', () => {
  const vote = { type: 'Vote', postId: post1, choices: [0, 2], isLate: false } as const;
  const voted: UserEvent = { type: 'PollVoted', postId: post1, choices: [0, 2] };

  test('records the choices', () => given(annRegistered).when(vote).isAcceptedWith(voted));
  test('is independent of other polls', () =>
    given(annRegistered, { ...voted, postId: post2 })
      .when(vote)
      .isAcceptedWith(voted));
  test('rejects a second vote', () => given(annRegistered, voted).when(vote).isRejectedWith('already-voted'));
  test('replaces a vote', () =>
    given(annRegistered, { ...voted, choices: [1] })
      .when({ ...vote, replaces: true })
      .isAcceptedWith({ type: 'VoteReplaced', postId: post1 }, voted));
  test('rejects a late change', () =>
    given(annRegistered, voted)
      .when({ ...vote, replaces: true, isLate: true })
      .isRejectedWith('poll-ended'));
  test('rejects a late vote', () =>
    given(annRegistered)
      .when({ ...vote, isLate: true })
      .isRejectedWith('poll-ended'));
});

describe('EndPoll', () => {
  const posted: UserEvent = { type: 'PostCreated', postId: post1, text: 'Tea?' };
  const opened: UserEvent = { ...posted, details: { poll: { options: ['yes', 'no'], endsAt: 1_000 } } };
  const end = { type: 'EndPoll', postId: post1 } as const;
  const ended: UserEvent = { type: 'PollEnded', postId: post1 };

  test('ends an open poll', () => given(annRegistered, opened).when(end).isAcceptedWith(ended));
  test('records when the author closed it', () =>
    given(annRegistered, opened)
      .when({ ...end, closedAt: 500 })
      .isAcceptedWith({ ...ended, closedAt: 500 }));
  test('ignores a poll that has ended', () => given(annRegistered, opened, ended).when(end).isAcceptedWithNothingToRecord());
  test('ignores a deleted poll', () =>
    given(annRegistered, opened, { type: 'PostDeleted', postId: post1 }).when(end).isAcceptedWithNothingToRecord());
  test('ignores a post without a poll', () => given(annRegistered, posted).when(end).isAcceptedWithNothingToRecord());
});
