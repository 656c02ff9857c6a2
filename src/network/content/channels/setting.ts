import type { channelCreatorNames } from './events.ts';
import { FollowedSetting } from '../../model/settings/site-setting.ts';

export type ChannelCreators = (typeof channelCreatorNames)[number];

/** The default keeps the users of an existing product from creating channels that its app cannot show. */
export const channelCreators = new FollowedSetting<ChannelCreators, 'ChannelCreatorsSet'>({
  stream: 'channel-creators',
  events: ['ChannelCreatorsSet'],
  initial: 'STAFF',
  untilLoaded: 'NOBODY',
  fromLast: ({ creators }) => creators,
});
