import { publicEvent } from '../../model/declarations/public-event.ts';
import { isChannelId } from '../../model/values/channel.ts';

export const reportPublicEvents = [
  publicEvent({
    type: 'report.created',
    from: 'ReportMade',
    // Consumers take `reportedUserId` for a user.
    when: ({ userId }) => !isChannelId(userId),
    description:
      'The user reported a post or an account. A report of a direct message appears as a report of its sender. The reason is omitted, because it can quote direct messages.',
    fields: {
      reportId: ['string', 'The id of the report.'],
      reportedUserId: ['string', 'The reported user, or the author of the reported post.'],
      postId: ['string | null', 'The reported post.'],
    },
    toData: async ({ reportId, userId, postId }, { isPostOf }) => ({
      reportId,
      reportedUserId: userId,
      postId: postId && (await isPostOf(userId, postId)) ? postId : null,
    }),
  }),
  publicEvent({
    type: 'report.closed',
    from: 'ReportClosed',
    when: ({ ofChannel }) => !ofChannel,
    description: 'An operator closed a report that the user had made, without a decision.',
    fields: { reportId: ['string', 'The id of the report.'] },
    toData: ({ reportId }) => ({ reportId }),
  }),
];
