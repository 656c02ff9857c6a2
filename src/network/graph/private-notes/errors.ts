import { limits } from '../../../config/limits.ts';

export const privateNoteErrors = {
  'cannot-note-self': 'You cannot add a private note about yourself.',
  'private-note-too-long': `A private note can have at most ${limits.privateNoteGraphemesMax} characters.`,
  'too-many-private-notes': `You can have at most ${limits.privateNotesMax} private notes. Delete one first.`,
};
