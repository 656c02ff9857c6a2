import {
  accept,
  parseString,
  reject,
  storableText,
  type ActorState,
  type EventHandlers,
  type CommandDefinition,
} from '../../../actors/decider.ts';
import { IdSet } from '../../../actors/id-set.ts';
import { limits } from '../../../config/limits.ts';
import { parseUserId, type UserId } from '../../../events/ids.ts';

interface PrivateNotesState {
  /** The users that have a note. This includes deleted ones, because an actor sees only its own user's events. */
  notedUsers: IdSet | undefined;
}

/** An empty `text` clears the note. */
type SetPrivateNote = { readonly type: 'SetPrivateNote'; readonly otherId: UserId; readonly text: string };

const rejections = ['cannot-note-self', 'too-many-private-notes'] as const;

const setPrivateNote: CommandDefinition<SetPrivateNote, PrivateNotesState & ActorState, (typeof rejections)[number]> = {
  type: 'SetPrivateNote',
  format: 7,
  parse(body) {
    const otherId = parseString(body['otherId'], parseUserId);
    const text = parseString(body['text'], storableText);
    return otherId && text !== undefined ? { type: 'SetPrivateNote', otherId, text } : undefined;
  },
  fingerprintFields: ({ otherId, text }) => [otherId, text],
  // All of a user's notes share one limit.
  conflictKey: () => undefined,
  decide({ otherId, text }, { userId, notedUsers }) {
    if (otherId === userId) return reject('cannot-note-self');
    const exists = notedUsers?.has(otherId);
    if (text === '') return exists ? accept({ type: 'PrivateNoteCleared', otherId }) : accept();
    if (!exists && (notedUsers?.size ?? 0) >= limits.privateNotesMax) return reject('too-many-private-notes');
    return accept({ type: 'PrivateNoteSaved', otherId, text });
  },
};

const initial: PrivateNotesState = { notedUsers: undefined };

const handlers: EventHandlers<PrivateNotesState> = {
  PrivateNoteSaved: (state, { otherId }) => (state.notedUsers ??= new IdSet()).add(otherId),
  PrivateNoteCleared: (state, { otherId }) => state.notedUsers?.delete(otherId),
};

export const privateNoteCommands = { initial, rejections, commands: [setPrivateNote], handlers } as const;
