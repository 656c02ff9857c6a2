import { comparePositions } from '../../../events/position.ts';
import { toConnection, pageRange } from '../../../gateway/connections.ts';
import { parseCursor, resumePosition } from '../../../gateway/cursors.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { notificationEdge, type NotificationRow } from './notification.ts';
import { countUnreadNotifications, getReadMarker, listNotifications, markNotificationsRead, watchNotifications } from './service.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    Notification: NotificationRow;
  }
}

export const resolvers = {
  Query: {
    async notifications(_, args, context) {
      // A missing login is reported before an invalid cursor.
      viewerOf(context);
      const { logId } = context.services;
      return toConnection(await listNotifications(context, pageRange(args, 'notifications', logId), args), logId, notificationEdge);
    },
    unreadNotifications: (_, args, context) => countUnreadNotifications(context, args),
    notificationsReadUpTo: (_, __, context) => getReadMarker(context),
  },

  Mutation: {
    markNotificationsRead(_, { upTo }, context) {
      viewerOf(context);
      return toPayload(markNotificationsRead(context, parseCursor('notifications', upTo, context.services.logId)));
    },
  },

  Subscription: {
    notifications: (_, args, context) => watchNotifications(context, args),
  },

  Notification: {
    id: ({ recipient, position }, _, { services }) => `${services.numericIds.format(position)}-${recipient}`,
    post: ({ postId }, _, { loaders }) => (postId === null ? null : loaders.posts.load(postId)),
    group: ({ kind, postId }) => (kind === 'LIKE' || kind === 'REPOST' ? `${kind}-${postId}` : null),
    isNew: async ({ position }, { since = null }, context) =>
      comparePositions(position, resumePosition({ since }, 'notifications', context.services) ?? (await getReadMarker(context))) > 0,
  },
} satisfies Resolvers;
