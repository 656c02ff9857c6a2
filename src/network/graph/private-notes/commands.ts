import { accept, defineCommand, reject, type ActorState, type EventHandlers } from '../../../actors/decider.ts';
import { IdSet } from '../../../actors/id-set.ts';
import { limits } from '../../../config/limits.ts';
import { field } from '../../../events/fields.ts';

interface PrivateNotesState {
  /** The users that have a note. This includes deleted ones, because an actor sees only its own user's events. */
  notedUsers: IdSet | undefined;
}

const rejections = ['cannot-note-self', 'too-many-private-notes'] as const;

/** An empty `text` clears the note. */
const setPrivateNote = defineCommand('SetPrivateNote', {
  format: 7,
  fields: { otherId: field.userId, text: field.text },
  fingerprint: ['otherId', 'text'],
  decide({ otherId, text }, { userId, notedUsers }: PrivateNotesState & ActorState) {
    if (otherId === userId) return reject('cannot-note-self');
    const exists = notedUsers?.has(otherId);
    if (text === '') return exists ? accept({ type: 'PrivateNoteCleared', otherId }) : accept();
    if (!exists && (notedUsers?.size ?? 0) >= limits.privateNotesMax) return reject('too-many-private-notes');
    return accept({ type: 'PrivateNoteSaved', otherId, text });
  },
});

const initial: PrivateNotesState = { notedUsers: undefined };

const handlers: EventHandlers<PrivateNotesState> = {
  PrivateNoteSaved: (state, { otherId }) => (state.notedUsers ??= new IdSet()).add(otherId),
  PrivateNoteCleared: (state, { otherId }) => state.notedUsers?.delete(otherId),
};

export const privateNoteCommands = { initial, rejections, commands: [setPrivateNote], handlers } as const;
