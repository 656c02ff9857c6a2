import { serverMessage } from '../../../i18n/server-message.ts';
import { limits } from '../../../config/limits.ts';

export const channelErrors = {
  'channel-not-found': serverMessage('error.channelNotFound'),
  'channel-suspended': serverMessage('error.channelSuspended'),
  'channel-access-fixed': serverMessage('error.channelAccessFixed'),
  'channel-audience-differs': serverMessage('error.channelAudienceDiffers'),
  'banned-from-channel': serverMessage('error.bannedFromChannel'),
  'not-a-channel-member': serverMessage('error.notChannelMember'),
  'not-a-channel-manager': serverMessage('error.notChannelManager'),
  'not-the-channel-owner': serverMessage('error.notChannelOwner'),
  'channel-invitation-declined': serverMessage('error.channelInvitationDeclined'),
  'cannot-ban-self': serverMessage('error.cannotBanSelf'),
  'cannot-ban-staff': serverMessage('error.cannotBanStaff'),
  'user-not-in-channel': serverMessage('error.userNotInChannel'),
  'user-not-a-channel-manager': serverMessage('error.userNotChannelManager'),
  'last-channel-manager': serverMessage('error.lastChannelManager'),
  'too-many-channel-managers': serverMessage('error.tooManyChannelManagers', { max: limits.channelManagersMax }),
  'too-many-channel-invitations': serverMessage('error.tooManyChannelInvitations', { max: limits.channelInvitationsMax }),
};
