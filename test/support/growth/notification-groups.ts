import { field, fieldPages, type Probe } from './probe.ts';

export const countsMembers = { exemption: 'It counts the members of a group, up to limits.groupMembersCountedMax.', buffersPerItemMax: 4 };

const groups = (more = '') =>
  `notificationGroups(${more} $page) { edges { cursor node { actorCount actors { name } latest { post { text } } } } }`;
const firstPage = { share: 0 };

export const notificationGroupProbes: readonly Probe[] = [
  ...fieldPages('Query.notificationGroups', 'star', groups('only: MENTIONS,')),
  ...fieldPages('Query.notificationGroups, many followed threads', 'subscriber', groups()),
  ...fieldPages('Query.notificationGroups, behind the replies of one thread', 'host', groups(), firstPage),
  field(
    'NotificationGroup.actorCount',
    'celebrity',
    'notificationGroups(kinds: [FOLLOW]) { edges { node { actorCount } } }',
    countsMembers,
  ),
  field('Query.unreadNotificationGroups, one crowded group', 'celebrity', 'unreadNotificationGroups(kinds: [FOLLOW])'),
  field('Query.unreadNotificationGroups', 'star', 'unreadNotificationGroups(kinds: [LIKE, REPOST, FOLLOW])'),
  field('Query.unreadNotificationGroups, many followed threads', 'subscriber', 'unreadNotificationGroups'),
  field('Query.unreadNotificationGroups, posts of channels', 'member', 'unreadNotificationGroups(kinds: [POST, THREAD])'),
];
