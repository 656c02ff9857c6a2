import { toPayload, type Payload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { audienceNameOf } from '../posts/details.ts';
import { toCreatePostInput } from '../posts/resolvers.ts';
import type { ScheduledPost } from './queries.ts';
import { cancelScheduledPost, schedulePost, updateScheduledPost } from './service/manage.ts';
import { getScheduledPost, listScheduledPosts } from './service/read.ts';
import { waitForAtLeast } from '../../model/read-your-writes.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    ScheduledPost: ScheduledPost;
    ScheduledPostPayload: Payload & { readonly submitted?: Pick<ScheduledPost, 'id'> };
  }
}

export const resolvers = {
  Query: {
    scheduledPosts: (_, args, context) => listScheduledPosts(context, args),
  },
  Mutation: {
    schedulePost: (_, { input, scheduledAt }, context) => toPayload(schedulePost(context, toCreatePostInput(input), scheduledAt)),
    updateScheduledPost: (_, { input }, context) => toPayload(updateScheduledPost(context, input)),
    cancelScheduledPost: (_, { input }, context) => toPayload(cancelScheduledPost(context, input)),
  },
  ScheduledPost: {
    contentWarning: ({ details }) => details.contentWarning,
    visibility: ({ details }) => audienceNameOf(details),
    media: ({ details }) => details.media?.map((image) => ({ ...image, signed: true as const })) ?? [],
    pollOptions: ({ details }) => details.poll?.options ?? [],
    poll: ({ details: { poll } }) =>
      poll && {
        options: poll.options,
        seconds: poll.seconds!,
        multiple: poll.multiple ?? false,
        hidesTotals: poll.hidesTotals ?? false,
        changeable: poll.changeable ?? false,
      },
    inReplyTo: ({ parentId }, _, { loaders }) => parentId && loaders.posts.load(parentId),
    quotedPost: ({ details }, _, { loaders }) => details.quote && loaders.posts.load(details.quote.postId),
    failure: ({ failure, ruleMessage }) =>
      failure && { code: failure, field: null, ...(ruleMessage && { message: { message: ruleMessage } }) },
  },
  ScheduledPostPayload: {
    async scheduledPost({ submitted, position }, _, context) {
      await waitForAtLeast(context, ['network'], position);
      return submitted && getScheduledPost(context, submitted.id);
    },
  },
} satisfies Resolvers;
