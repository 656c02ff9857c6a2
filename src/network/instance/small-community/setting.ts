import { FollowedSetting } from '../../model/settings/site-setting.ts';

/** Whether the site treats its members as people who know each other. */
export const smallCommunity = new FollowedSetting<boolean, 'SmallCommunitySet'>({
  stream: 'small-community',
  events: ['SmallCommunitySet'],
  initial: false,
  untilLoaded: false,
  fromLast: ({ on }) => on,
});
