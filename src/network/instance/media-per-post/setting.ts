import { limits } from '../../../config/limits.ts';
import { FollowedSetting } from '../../model/settings/site-setting.ts';

/** The most images, videos and audio files in a new post. */
export const mediaPerPost = new FollowedSetting<number, 'MediaPerPostSet'>({
  stream: 'media-per-post',
  events: ['MediaPerPostSet'],
  initial: limits.mediaPerPostMax,
  untilLoaded: limits.mediaPerPostMax,
  fromLast: ({ count }) => count,
});
