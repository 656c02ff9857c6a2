import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { type UserId, userStreamOf } from '../../../events/ids.ts';
import { repeatEnding } from '../../model/declarations/withdrawal.ts';

const noteKey = ({ otherId }: { readonly otherId: UserId }) => `note ${otherId}`;

export const privateNoteEvents = {
  /** Replaces any earlier note about the same user. */
  PrivateNoteSaved: defineEvent('PrivateNoteSaved', {
    generation: 5,
    fields: { otherId: field.userId, text: field.text.personal() },
    affects: ['cache'],
    ifUndone: 'harmless',
    redaction: {
      ends: noteKey,
      rules: [
        {
          fields: ['text'],
          until: (note) => [noteKey(note), { stream: userStreamOf(note.otherId) }],
          repair: ({ text, otherId }) => text === '' && { type: 'PrivateNoteCleared', otherId },
        },
      ],
      placeholder: true,
    },
  }),
  PrivateNoteCleared: defineEvent('PrivateNoteCleared', {
    generation: 5,
    fields: { otherId: field.userId },
    affects: ['cache'],
    ifUndone: repeatEnding('note deletion', 'PrivateNoteSaved', 'otherId'),
    ifLost: 'harmless',
    redaction: { ends: noteKey, placeholder: true },
  }),
};
