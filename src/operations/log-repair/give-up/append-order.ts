import type { EventType } from '../../../events/event-types.ts';

/** Only the recreated events that depend on each other are listed. The others follow them. */
const order: readonly EventType[] = [
  // The handles of a deleted account stay reserved.
  'HandleClaimed',
  'HandleChanged',
  'HandleForgotten',

  // Nothing is appended after the deletion of an account, and a lock turns the follows after it into requests.
  'AccountDeleted',
  'AccountSuspended',
  'AccountLocked',

  // An ending must not take away what has replaced it.
  'PasswordChanged',
  'SessionsEnded',
  'RecoveryCodeUsed',
  'RecoveryCodeMade',
  'PasskeyRemoved',
  'IdentityUnlinked',
  'IdentityLinked',
  'EmailAddressRemoved',
  'EmailAddressSet',
  'InvitationEnded',
  'InvitationUsed',

  // People are shut out before anyone is admitted or promoted.
  'UserBlocked',
  'DomainBlocked',
  'FollowerRemoved',
  'ChannelRulesChanged',
  'ChannelManagerRemoved',
  'ChannelManagerAdded',
  'ChannelOwnerChanged',
  'FollowerAccepted',
  'ChannelLinkEnded',
  'ChannelLinkUsed',
  'GroupRejoinForbidden',
  'MessageSent',

  // A removal precedes its deletion, and an edit repeats the audience from before a narrowing.
  'PostRemoved',
  'PostDeleted',
  'PostPurged',
  'PostEdited',
  'PostNarrowed',
];

export const appendRankOf = (type: EventType): number => (order.includes(type) ? order.indexOf(type) : order.length);
