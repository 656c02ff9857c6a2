import { defineEvent, defineIdEvent, isId, isText } from '../../../events/event-types.ts';
import { type UserId, userStreamOf } from '../../../events/ids.ts';

/** Replaces any earlier note about the same user. */
export type PrivateNoteSaved = { readonly type: 'PrivateNoteSaved'; readonly otherId: UserId; readonly text: string };
export type PrivateNoteCleared = { readonly type: 'PrivateNoteCleared'; readonly otherId: UserId };

const noteKey = ({ otherId }: { readonly otherId: UserId }) => `note ${otherId}`;

export const privateNoteEvents = {
  PrivateNoteSaved: defineEvent<PrivateNoteSaved, [UserId, string]>({
    version: 1,
    generation: 5,
    personal: ['text'],
    redaction: {
      ends: noteKey,
      rules: [{ fields: ['text'], until: (note) => [noteKey(note), { stream: userStreamOf(note.otherId) }] }],
      placeholder: true,
    },
    toFields: ({ otherId, text }) => [otherId, text],
    fits: (fields) => fields.length === 2 && isId(fields[0]) && isText(fields[1]),
    fromFields: ([otherId, text]) => ({ type: 'PrivateNoteSaved', otherId, text }),
  }),
  PrivateNoteCleared: defineIdEvent<PrivateNoteCleared>('PrivateNoteCleared', 'otherId', 5, { ends: noteKey, placeholder: true }),
};
