import { publicEvent, emptyPublicEvent, type PublicEvent } from '../../model/declarations/public-event.ts';
import { isChannelId } from '../../model/values/channel.ts';

const ofChannels = true;

const ruleFields = {
  access: ["'OPEN' | 'APPROVAL' | 'INVITATION'", 'As in `Channel.access`. A channel that is not `OPEN` is private.'],
  posting: ["'MEMBERS' | 'MANAGERS'", 'Who can start a thread.'],
} as const;

const memberFields = { memberId: ['string', 'The user.'] } as const;

/** In each event but `channel.joined`, `userId` and `externalId` are those of the channel. */
export const channelPublicEvents = [
  publicEvent({
    type: 'channel.joined',
    from: 'UserFollowed',
    when: ({ followeeId }) => isChannelId(followeeId),
    description:
      'The user joined a channel. In a private channel, this is only a request until `channel.member_accepted`. It has no effect during a ban.',
    fields: { channelId: ['string', 'The channel.'] },
    toData: ({ followeeId }) => ({ channelId: followeeId }),
  }),
  publicEvent({
    type: 'channel.created',
    from: 'ChannelCreated',
    ofChannels,
    description:
      'A channel was created, and `channel.updated` follows with its name. In every `channel` event but `channel.joined`, `userId` and `externalId` are those of the channel.',
    fields: ruleFields,
    toData: ({ access, posting }) => ({ access, posting }),
  }),
  publicEvent({
    type: 'channel.updated',
    from: 'ProfileChanged',
    ofChannels,
    description: 'The name, description or picture of a channel changed. A field that is absent is unchanged.',
    fields: {
      name: ['string | undefined', 'The name.'],
      description: ['string | undefined', 'The description.'],
      pictureId: ['string | null | undefined', 'The id of the picture, or null if it was removed.'],
    },
    toData: ({ name, bio, avatar }) => ({ name, description: bio, pictureId: avatar && avatar.id }),
  }),
  publicEvent({
    type: 'channel.rules_changed',
    from: 'ChannelRulesChanged',
    ofChannels,
    description: 'The rules for joining or posting changed.',
    fields: ruleFields,
    toData: ({ access, posting }) => ({ access, posting }),
  }),
  ...(
    [
      ['member_invited', 'ChannelInvitationSent', 'A user was invited.'],
      ['manager_added', 'ChannelManagerAdded', 'A user became a manager.'],
      ['manager_removed', 'ChannelManagerRemoved', 'A user is no longer a manager.'],
      ['member_accepted', 'FollowerAccepted', 'A request to join was accepted, if there was one. This ends an invitation.'],
      ['member_removed', 'FollowerRemoved', 'A user left or was removed. This also ends a request to join, and an invitation.'],
      ['member_banned', 'UserBlocked', 'A user was banned. It follows `channel.member_removed`.'],
      ['member_unbanned', 'UserUnblocked', 'A ban was lifted. The user does not become a member again.'],
    ] as const
  ).map(([name, from, description]) =>
    publicEvent({
      type: `channel.${name}`,
      from,
      ofChannels,
      when: (event) => !('admitsAs' in event && event.admitsAs),
      description,
      fields: memberFields,
      toData: (event) => ({ memberId: 'userId' in event ? event.userId : 'followerId' in event ? event.followerId : event.blockedId }),
    }),
  ),
  ...[
    emptyPublicEvent(
      'channel.suspended',
      'AccountSuspended',
      'Staff suspended a channel. Hide it and its posts, but keep them for `channel.restored`.',
    ),
    emptyPublicEvent('channel.restored', 'AccountRestored', 'The suspension of a channel ended.'),
    emptyPublicEvent(
      'channel.deleted',
      'AccountDeleted',
      'A channel was deleted permanently, with its memberships. Only their authors can still see its posts.',
    ),
  ].map((declaration): PublicEvent => ({ ...declaration, ofChannels })),
];
