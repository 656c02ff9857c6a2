import { limits } from '../../../config/limits.ts';
import { serverMessage } from '../../../i18n/server-message.ts';

export const channelLinkErrors = {
  'channel-link-invalid': serverMessage('error.channelLinkInvalid'),
  'channel-link-outdated': serverMessage('error.channelLinkOutdated'),
  'too-many-channel-links': serverMessage('error.tooManyChannelLinks', { max: limits.channelLinksMax }),
};
