import { toConnection, pageRange } from '../../../gateway/connections.ts';
import { parseCursor, resumePosition } from '../../../gateway/cursors.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { isUnread, notificationEdge, type NotificationRow, type NotifyingRecord, notificationId } from './notification.ts';
import {
  countUnreadNotifications,
  getReadMarker,
  listNotifications,
  markNotificationsRead,
  watchNotifications,
  getReadState,
  markNotificationRead,
} from './service.ts';
import { groupOf } from './group.ts';
import { selectsAnyOf } from '../../model/graphql/selects-fields.ts';
import { loadChannel } from '../../content/channels/service/access.ts';
import { idTimestamp } from '../../model/values/post-id.ts';
import { decodeData } from '../../model/values/data.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    Notification: NotificationRow;
    NotificationRecord: NotifyingRecord;
    /** Each field has its own resolver. */
    ReadNotifications: object;
  }
}

const looksBehindCursor = { first: selectsAnyOf('hasPreviousPage'), last: selectsAnyOf('hasNextPage') };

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
    readNotifications: (_, __, context) => context.services.readWatchers.watch(viewerOf(context)),
  },

  Notification: {
    id: (notification, _, { services }) => notificationId(services.numericIds, notification),
    post: ({ postId }, _, { loaders }) => (postId === null ? null : loaders.shownPost(postId)),
    thread: ({ thread, postId }) => thread && { postId: postId! },
    channel: ({ channel }, _, context) => channel && loadChannel(context, channel.id),
    removal: ({ removal }) => removal && { ...removal, postedAt: idTimestamp(removal.postId) },
    group: groupOf,
    isNew: (row, { since = null }, { services }) => isUnread(row, resumePosition({ since }, 'notifications', services)),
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
