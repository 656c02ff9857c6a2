import { resolveIf } from '../../../gateway/graphql/site-resolver.ts';
import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { isReply } from '../../model/rows/post-row.ts';
import { groupPage } from './grouping.ts';
import { replyRuleByName, replyRuleNames } from './reply-rule.ts';
import { hideRepliesByAuthor, hideReply, unhideReply } from './service/hide.ts';
import {
  getLine,
  getLinePost,
  getThread,
  isParticipant,
  listAddressees,
  listAncestorLines,
  listDescendantLines,
  listOtherParticipants,
  watchThread,
} from './service/read.ts';
import { listReplies } from './service/replies.ts';
import { leaveThread, rejoinThread, setReplyRule } from './service/settings.ts';
import type { ThreadLine } from '../../model/rows/thread-line.ts';
import type { ThreadChange } from './watchers.ts';
import { checkMayReply } from '../thread-locks/service.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    ThreadLine: ThreadLine;
    ThreadChange: ThreadChange;
  }
}

export const resolvers = {
  Mutation: {
    setWhoMayAnswer: (_, { input }, context) => toPayload(setReplyRule(context, { ...input, rule: replyRuleByName[input.whoMayAnswer] })),
    leaveThread: (_, { input }, context) => toPayload(leaveThread(context, input)),
    rejoinThread: (_, { input }, context) => toPayload(rejoinThread(context, input)),
    hideAnswer: (_, { input }, context) => toPayload(hideReply(context, input)),
    unhideAnswer: (_, { input }, context) => toPayload(unhideReply(context, input)),
    async hideAnswersOf(_, args, context) {
      const result = await hideRepliesByAuthor(context, args);
      // For compatibility, a rejected command is reported under `input`, although this mutation has no such argument.
      const { userErrors } = await toPayload(result, result.commandId ? ['input'] : []);
      return { count: result.count, position: result.position, userErrors };
    },
  },

  Subscription: {
    threadChanges: (_, args, context) => watchThread(context, args),
  },

  Post: {
    isReply,
    inReplyTo: resolveIf(
      (post) => post.inReplyTo,
      ({ inReplyTo }, _, { loaders }) => loaders.shownPost(inReplyTo!),
      () => null,
    ),
    replies: (post, args, context) => listReplies(context, post, args),
    linesAbove: (post, _, context) => listAncestorLines(context, post),
    linesBelow: (post, args, context) => listDescendantLines(context, post, args),
    line: ({ id }, _, context) => getLine(context, id),
    to: (post, _, context) => listAddressees(context, post),
    othersInTalk: (post, _, context) => listOtherParticipants(context, post),
    threadId: async (post, _, context) => (await getThread(context, post)).threadId,
    whoMayAnswer: async (post, _, context) => replyRuleNames[(await getThread(context, post)).rule],
    viewerMayAnswer: async (post, _, context) => (await checkMayReply(context, post)) === undefined,
    viewerBeganThread: async (post, _, context) => (await getThread(context, post)).began,
    viewerLeftThread: async (post, _, context) => (await getThread(context, post)).left,
    viewerInThread: (post, _, context) => isParticipant(context, post),
  },

  PostConnection: {
    grouped: (page, { publicOnly }, context) => groupPage(page, context, publicOnly ?? false),
  },

  ThreadLine: {
    post: (line, _, context) => getLinePost(context, line),
  },

  ThreadChange: {
    line: ({ postId }, _, context) => postId && getLine(context, postId),
  },
} satisfies Resolvers;
