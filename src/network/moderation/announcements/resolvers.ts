import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { editAnnouncement, publishAnnouncement, removeAnnouncement } from './service/manage.ts';
import { dismissAnnouncement, listAnnouncements, listEndedAnnouncements, watchAnnouncements } from './service/read.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    AnnouncementChange: object;
  }
}

export const resolvers = {
  Query: {
    announcements: (_, args, context) => listAnnouncements(context, args),
  },

  Mutation: {
    publishAnnouncement: (_, { input }, context) => toPayload(publishAnnouncement(context, input)),
    editAnnouncement: (_, { input }, context) => toPayload(editAnnouncement(context, input)),
    removeAnnouncement: (_, { input }, context) => toPayload(removeAnnouncement(context, input)),
    dismissAnnouncement: (_, { input }, context) => toPayload(dismissAnnouncement(context, input)),
  },

  Subscription: {
    announcementChanges: (_, __, context) => watchAnnouncements(context),
  },

  AnnouncementChange: {
    announcements: (_, __, context) => listAnnouncements(context),
  },

  Moderation: {
    endedAnnouncements: (_, __, context) => listEndedAnnouncements(context),
  },
} satisfies Resolvers;
