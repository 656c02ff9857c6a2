import { limits } from '../../../config/limits.ts';
import { serverMessage } from '../../../i18n/server-message.ts';

export const defaultChannelErrors = {
  'channel-not-open': serverMessage('error.channelNotOpen'),
  'channel-not-default': serverMessage('error.channelNotDefault'),
  'too-many-default-channels': serverMessage('error.tooManyDefaultChannels', { max: limits.defaultChannelsMax }),
};
