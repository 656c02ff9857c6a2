import { describe, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import type { UserEvent } from '../../../../src/events/event-types.ts';
import type { EditPost } from '../../../../src/network/content/edits/commands.ts';
import type { PostEdited } from '../../../../src/network/content/edits/events.ts';
import { annRegistered, given, post1 } from '../../../support/given.ts';

const posted: UserEvent = { type: 'PostCreated', postId: post1, text: 'helo' };
const content = { postId: post1, number: 1, text: 'hello', details: {}, formerHandles: [] };
const edit = (fields?: Partial<EditPost>): EditPost => ({ type: 'EditPost', ...content, asked: 'hash', changesNothing: false, ...fields });
const edited = (fields?: Partial<PostEdited>): PostEdited => ({ type: 'PostEdited', ...content, ...fields });

describe('EditPost', () => {
  test('records the new version', () => given(annRegistered, posted).when(edit()).isAcceptedWith(edited()));
  test('ignores an edit that changes nothing', () =>
    given(annRegistered, posted)
      .when(edit({ changesNothing: true }))
      .isAcceptedWithNothingToRecord());
  test('rejects an unknown post', () => given(annRegistered).when(edit()).isRejectedWith('post-not-found'));
  test('rejects a deleted post', () =>
    given(annRegistered, posted, { type: 'PostDeleted', postId: post1 }).when(edit()).isRejectedWith('post-not-found'));
  test('rejects an edit of an outdated version', () =>
    given(annRegistered, posted, edited()).when(edit()).isRejectedWith('edited-meanwhile'));

  test('limits the number of edits', () => {
    const number = limits.editsMax;
    given(annRegistered, posted, edited({ number: number - 1 }))
      .when(edit({ number }))
      .isAcceptedWith(edited({ number }));
    given(annRegistered, posted, edited({ number }))
      .when(edit({ number: number + 1 }))
      .isRejectedWith('too-many-edits');
  });

  test('reserves further edits for changes to the data', () => {
    const [number, details] = [limits.dataEditsMax, { data: '{}' }];
    const almostExhausted = given(annRegistered, posted, edited({ number: number - 1 }));
    almostExhausted.when(edit({ number, details })).isRejectedWith('too-many-edits');
    almostExhausted.when(edit({ number, details, changesData: true })).isAcceptedWith(edited({ number, details }));
    given(annRegistered, posted, edited({ number }))
      .when(edit({ number: number + 1, details, changesData: true }))
      .isRejectedWith('too-many-edits');
  });

  test('accepts an empty text with an image', () => {
    const details = { media: [{ id: '0'.repeat(32), width: 1, height: 1, animated: false, blurhash: '' }] };
    given(annRegistered, posted)
      .when(edit({ text: '' }))
      .isRejectedWith('post-empty');
    given(annRegistered, posted)
      .when(edit({ text: '', details }))
      .isAcceptedWith(edited({ text: '', details }));
  });

  test('accepts an overlong text only if it is unchanged or imported', () => {
    const text = 'x'.repeat(limits.postGraphemesMax + 1);
    given(annRegistered, posted).when(edit({ text })).isRejectedWith('post-too-long');
    given(annRegistered, posted)
      .when(edit({ text, keepsText: true }))
      .isAcceptedWith(edited({ text }));
    given(annRegistered, posted)
      .when(edit({ text, history: {} }))
      .isAcceptedWith(edited({ text, history: {} }));
  });
});

describe('EditPost with a poll', () => {
  const details = { poll: { options: ['yes', 'no'], endsAt: 1_000 } };
  const opened: UserEvent = { ...posted, details };
  const ended: UserEvent = { type: 'PollEnded', postId: post1 };

  test('changes an open poll', () => given(annRegistered, opened).when(edit({ details })).isAcceptedWith(edited({ details })));
  test('rejects a change after the poll has ended', () =>
    given(annRegistered, opened, ended).when(edit({ details })).isRejectedWith('poll-ended'));
  test('rejects a change after the poll has expired', () =>
    given(annRegistered, opened)
      .when(edit({ details, isPollOver: true }))
      .isRejectedWith('poll-ended'));
  test('still changes the text after the poll has ended', () => given(annRegistered, opened, ended).when(edit()).isAcceptedWith(edited()));
});
