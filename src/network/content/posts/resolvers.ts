import type { Connection } from '../../../gateway/connections.ts';
import { siteResolver } from '../../../gateway/graphql/site-resolver.ts';
import { extractEntities } from '../../../text/entities.ts';
import { decodeData } from '../../model/values/data.ts';
import { toPayload, type Payload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { replyRuleByName } from '../threads/reply-rule.ts';
import { attachmentsOf, postUrl, visibilityOf } from './presentation.ts';
import { createPost, type CreatePostInput } from './service/create.ts';
import { deletePost } from './service/delete.ts';
import { getPost, getPostByUrl, getPosts, listMentionedUsers } from './service/read.ts';
import type { CreatePostInput as SchemaInput } from '../../model/graphql/schema.generated.ts';
import { fromEnum } from '../../model/graphql/enums.ts';
import { writtenAt, type PostRow } from '../../model/rows/post-row.ts';
import { listMentionRanges } from './mention-ranges.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    PostEdge: Connection<PostRow>['edges'][number];
    PostPayload: Payload & { readonly postId?: PostId };
  }
}

export function toCreatePostInput(input: SchemaInput): CreatePostInput {
  return {
    replyRule: input.whoMayAnswer && replyRuleByName[input.whoMayAnswer],
    ...input,
    quotePolicy: input.quotePolicy && fromEnum(input.quotePolicy),
  };
}

export const resolvers = {
  Query: {
    post: (_, args, context) => getPost(context, args),
    posts: (_, args, context) => getPosts(context, args),
    postByUrl: (_, args, context) => getPostByUrl(context, args),
  },

  Mutation: {
    createPost: (_, { input }, context) => toPayload(createPost(context, toCreatePostInput(input))),
    deletePost: (_, { input }, context) => toPayload(deletePost(context, input)),
  },

  Post: {
    url: siteResolver((post, _, context) => postUrl(context, post)),
    createdAt: writtenAt,
    visibility: (post) => (post.channel ? 'CHANNEL' : visibilityOf(post)),
    data: ({ data }) => decodeData(data),
    media: attachmentsOf,
    hashtags: ({ text }) => extractEntities(text).hashtags.map(({ name }) => name),
    topics: ({ topics = [] }) => topics,
    mentions: (post, _, context) => listMentionedUsers(context, post),
    mentionRanges: (post, _, context) => listMentionRanges(context, post),
  },

  PostPayload: {
    post: ({ postId, position }, _, context) => (postId ? getPost(context, { id: postId, atLeast: position }) : null),
  },
} satisfies Resolvers;
