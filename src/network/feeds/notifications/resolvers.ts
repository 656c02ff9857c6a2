import { Edge, toConnection, pageRange } from '../../../gateway/connections.ts';
import { parseCursor, resumePosition } from '../../../gateway/cursors.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { emojiOf, isUnread, notificationEdge, type NotificationRow, type NotifyingRecord, notificationId } from './notification.ts';
import {
  countUnreadNotifications,
  getReadMarker,
  listNotifications,
  markNotificationsRead,
  watchNotifications,
  getReadState,
  markNotificationRead,
} from './service.ts';
import { groupKeyOf, timelessKeyOf } from './groups/rule.ts';
import { countUnreadGroups, listActors, listGroups, type NotificationGroup } from './groups/service.ts';
import type { NotificationChange } from './groups/watchers.ts';
import type { Context } from '../../model/context.ts';
import { selectsAnyOf } from '../../model/graphql/selects-fields.ts';
import { loadChannel } from '../../content/channels/service/access.ts';
import { idTimestamp } from '../../model/values/post-id.ts';
import { decodeData } from '../../model/values/data.ts';
import type { Position } from '../../../events/position.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    Notification: NotificationRow;
    NotificationGroup: NotificationGroup;
    NotificationChange: NotificationChange;
    NotificationRecord: NotifyingRecord;
    /** Each field has its own resolver. */
    ReadNotifications: object;
  }
}

const looksBehindCursor = { first: selectsAnyOf('hasPreviousPage'), last: selectsAnyOf('hasNextPage') };

const groupIdOf = (row: NotificationRow, { services }: Context): string => groupKeyOf(row) ?? notificationId(services.numericIds, row);

const isNew = (row: NotificationRow, since: Position | null, { services }: Context): boolean =>
  isUnread(row, resumePosition({ since }, 'notifications', services));

export const resolvers = {
  Query: {
    async notifications(_, args, context, info) {
      // A missing login is reported before an invalid cursor.
      viewerOf(context);
      const { logId } = context.services;
      const range = pageRange(args, 'notifications', logId);
      const isOneWay = !looksBehindCursor[range.take](info);
      return toConnection(await listNotifications(context, { ...range, isOneWay }, args), logId, notificationEdge);
    },
    unreadNotifications: (_, args, context) => countUnreadNotifications(context, args),
    async notificationGroups(_, args, context) {
      viewerOf(context);
      const { logId } = context.services;
      const page = await listGroups(context, pageRange(args, 'notifications', logId), args);
      return toConnection(page, logId, (group) => new Edge('notifications', group.latest.position, group.latest.actor.id, group));
    },
    unreadNotificationGroups: (_, args, context) => countUnreadGroups(context, args),
    notificationsReadUpTo: (_, __, context) => getReadMarker(context),
  },

  Mutation: {
    markNotificationsRead(_, { upTo }, context) {
      viewerOf(context);
      return toPayload(markNotificationsRead(context, parseCursor('notifications', upTo, context.services.logId)));
    },
    markNotificationRead: (_, { id }, context) => toPayload(markNotificationRead(context, id), []),
  },

  Subscription: {
    notifications: (_, args, context) => watchNotifications(context, args),
    notificationChanges: (_, __, context) => context.services.notificationWatchers.watch(viewerOf(context)),
    readNotifications: (_, __, context) => context.services.readWatchers.watch(viewerOf(context)),
  },

  Notification: {
    id: (notification, _, { services }) => notificationId(services.numericIds, notification),
    post: ({ postId }, _, { loaders }) => (postId === null ? null : loaders.shownPost(postId)),
    thread: ({ thread, postId }) => thread && { postId: postId! },
    channel: ({ channel }, _, context) => channel && loadChannel(context, channel.id),
    removal: ({ removal }) => removal && { ...removal, postedAt: idTimestamp(removal.postId) },
    emoji: (row, _, { services }) => emojiOf(services.settings, row),
    group: timelessKeyOf,
    groupId: (row, _, context) => groupIdOf(row, context),
    isNew: (row, { since = null }, context) => isNew(row, since, context),
  },

  NotificationGroup: {
    id: ({ latest }, _, context) => groupIdOf(latest, context),
    actors: (group, _, context) => listActors(context, group),
    isNew: ({ latest }, { since = null }, context) => isNew(latest, since, context),
  },

  NotificationChange: {
    async unreadGroups({ position, badges }, args, context) {
      const count = await countUnreadGroups(context, { ...args, atLeast: position });
      badges.push(count);
      return count;
    },
  },

  NotificationRecord: {
    data: ({ data }) => decodeData(data),
  },

  ReadNotifications: {
    upTo: (_, __, context) => getReadMarker(context),
    async ids(_, __, context) {
      const recipient = viewerOf(context);
      return (await getReadState(context)).singles.map((position) => notificationId(context.services.numericIds, { recipient, position }));
    },
    unread: (_, args, context) => countUnreadNotifications(context, args),
  },
} satisfies Resolvers;
