import { limits } from '../../../config/limits.ts';
import { serverMessage } from '../../../i18n/server-message.ts';

export const listErrors = {
  'list-not-found': serverMessage('error.listNotFound'),
  'too-many-lists': serverMessage('error.tooManyLists', { max: limits.listsMax }),
  'too-many-list-members': serverMessage('error.tooManyListMembers', { max: limits.listMembersMax }),
  'member-not-followed': serverMessage('error.memberNotFollowed'),
  'title-invalid': serverMessage('error.listNameInvalid', { max: limits.listTitleLengthMax }),
};
