import { describe, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import type { UserId } from '../../../../src/events/ids.ts';
import { ann, annRegistered, bob, given } from '../../../support/given.ts';

const set = (text: string, otherId = bob) => ({ type: 'SetPrivateNote', otherId, text }) as const;
const saved = (text: string, otherId = bob) => ({ type: 'PrivateNoteSaved', otherId, text }) as const;
const cleared = { type: 'PrivateNoteCleared', otherId: bob } as const;

describe('SetPrivateNote', () => {
  test('saves a note', () => given(annRegistered).when(set('new')).isAcceptedWith(saved('new')));
  test('clears a note', () => given(annRegistered, saved('old')).when(set('')).isAcceptedWith(cleared));
  test('records nothing if there is no note to clear', () => given(annRegistered).when(set('')).isAcceptedWithNothingToRecord());
  test('rejects a note about its author', () => given(annRegistered).when(set('me', ann)).isRejectedWith('cannot-note-self'));
});

describe('SetPrivateNote at the limit', () => {
  const userAt = (index: number) => `0c0c0c0c-0000-5000-8000-${String(index).padStart(12, '0')}` as UserId;
  const others = Array.from({ length: limits.privateNotesMax - 1 }, (_, index) => saved('old', userAt(index)));
  const full = [annRegistered, saved('old'), ...others];
  const stranger = userAt(limits.privateNotesMax);

  test('rejects another note', () =>
    given(...full)
      .when(set('new', stranger))
      .isRejectedWith('too-many-private-notes'));
  test('replaces a note', () =>
    given(...full)
      .when(set('new'))
      .isAcceptedWith(saved('new')));
  test('accepts another note after one is cleared', () =>
    given(...full, cleared)
      .when(set('new', stranger))
      .isAcceptedWith(saved('new', stranger)));
});
