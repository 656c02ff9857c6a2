import { limits } from '../../../config/limits.ts';
import { serverMessage } from '../../../i18n/server-message.ts';

export const editErrors = {
  'too-many-edits': serverMessage('error.tooManyEdits', { max: limits.editsMax }),
  'edited-meanwhile': serverMessage('error.editConflict'),
  'cannot-edit-others': serverMessage('error.cannotEditOthers'),
};
