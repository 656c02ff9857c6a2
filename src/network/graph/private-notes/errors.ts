import { limits } from '../../../config/limits.ts';
import { serverMessage } from '../../../i18n/server-message.ts';

export const privateNoteErrors = {
  'cannot-note-self': 'You cannot add a private note about yourself.',
  'private-note-too-long': serverMessage('error.privateNoteTooLong', { max: limits.privateNoteGraphemesMax }),
  'too-many-private-notes': serverMessage('error.tooManyPrivateNotes', { max: limits.privateNotesMax }),
};
