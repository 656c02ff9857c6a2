import { limits } from '../../../config/limits.ts';
import { FollowedSetting } from '../../model/settings/site-setting.ts';

/** The most graphemes in a new or edited post. */
export const postLength = new FollowedSetting<number, 'PostLengthSet'>({
  stream: 'post-length',
  events: ['PostLengthSet'],
  initial: limits.postGraphemesMax,
  untilLoaded: limits.postGraphemesMax,
  fromLast: ({ length }) => length,
});
