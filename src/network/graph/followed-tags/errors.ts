import { limits } from '../../../config/limits.ts';
import { serverMessage } from '../../../i18n/server-message.ts';

export const followedTagErrors = {
  'too-many-followed-tags': serverMessage('error.tooManyFollowedTags', { max: limits.followedTagsMax }),
  'tag-invalid': serverMessage('error.tagInvalid'),
};
