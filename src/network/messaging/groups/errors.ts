import { limits } from '../../../config/limits.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import { lengthMessage } from '../../model/values/length-message.ts';

export const groupErrors = {
  'not-a-group': serverMessage('error.notAGroup'),
  'group-left': serverMessage('error.groupLeft'),
  'group-full': serverMessage('error.groupFull', { max: limits.conversationPeopleMax }),
  'group-members-changed': serverMessage('error.groupMembersChanged'),
  'group-name-invalid': lengthMessage('error.groupNameInvalid', { max: limits.groupNameGraphemesMax, bytes: limits.groupNameBytesMax }),
  'already-in-group': serverMessage('error.alreadyInGroup'),
  'not-in-group': serverMessage('error.notInGroup'),
  'not-group-owner': serverMessage('error.notGroupOwner'),
  'group-member-blocked': serverMessage('error.groupMemberBlocked'),
  'group-rejoin-forbidden': serverMessage('error.groupRejoinForbidden'),
  'too-many-group-additions': serverMessage('error.tooManyGroupAdditions', { max: limits.groupAdditionsMax }),
};
