import { entitiesOf } from '../../../text/entities.ts';
import { isReply } from '../../model/rows.ts';
import type { PostRow } from '../../model/rows.ts';
import { connectionOf, pageRange } from '../../../gateway/connections.ts';
import { postEdge } from '../../model/edges.ts';
import type { Connection, CursorKind, PageArguments } from '../../../gateway/connections.ts';
import type { Context } from '../../model/context.ts';
import { apiError, badUserInput } from '../../../gateway/errors.ts';
import type { UserId } from '../../../events/ids.ts';
import { findPost } from '../../model/lookups.ts';
import { loadAddressees, othersInTalk } from './addressees.ts';
import { groupPage } from './grouping.ts';
import { threadMutations } from './mutations.ts';
import { takesPartInThread } from './participation.ts';
import { readIdsAbove, readIdsBelow } from './queries.ts';
import { loadLine, loadStanding } from './standing.ts';
import type { ThreadLine, ThreadStanding } from './standing.ts';
import type { ThreadChange } from './watchers.ts';

/** Posts that `ancestors` and `thread` give at the most. */
const threadPostsMax = 4_096;

/** The same of `linesAbove` and `linesBelow`. */
const linesMax = 500;

/** What a post answers, what answers it, and what its text names. */
export const threads = {
  Post: {
    isReply,
    inReplyTo: ({ inReplyTo }: PostRow, _: unknown, { loaders }: Context) => (inReplyTo === null ? null : loaders.shownPost(inReplyTo)),

    async replies({ id }: PostRow, args: PageArguments, { services, loaders }: Context) {
      const kind: CursorKind = `replies/${id}`;
      const page = await loaders.replies.load(id, pageRange(args, kind, services.logId));
      return connectionOf(page, services.logId, (row) => postEdge(kind, row));
    },

    ancestors: ({ id, inReplyTo }: PostRow, _: unknown, { services, viewerId }: Context) =>
      inReplyTo === null ? [] : services.readModel.ancestors(viewerId, id, threadPostsMax),

    async thread(post: PostRow, { first, skip }: { first: number; skip: number }, { services, loaders, viewerId }: Context) {
      if (first < 1 || first > threadPostsMax) throw badUserInput(`"first" is 1 to ${threadPostsMax}, not ${first}.`);
      if (skip < 0) throw badUserInput(`"skip" is 0 or more, not ${skip}.`);
      // Most posts have no answer.
      if ((await loaders.facts?.counted(post))?.replyCount === 0) return [];
      return services.readModel.thread(viewerId, post.id, skip, first);
    },

    async linesAbove({ id, inReplyTo }: PostRow, _: unknown, context: Context) {
      const ids = inReplyTo === null ? [] : await readIdsAbove(context.services.database, id, linesMax);
      return Promise.all(ids.map((each) => loadLine(each, context)));
    },

    async linesBelow({ id }: PostRow, { first, after }: { first: number; after?: string | null }, context: Context) {
      if (first < 1 || first > linesMax) throw badUserInput(`"first" is 1 to ${linesMax}, not ${first}.`);
      const ids = await readIdsBelow(context.services.database, context.viewerId, id);
      const start = ids.findIndex((each) => each === after) + 1;
      if (typeof after === 'string' && start === 0) throw apiError('CURSOR_INVALID', '"after" is the id of a line below this post.');
      return Promise.all(ids.slice(start, start + first).map((each) => loadLine(each, context)));
    },

    line: ({ id }: PostRow, _: unknown, context: Context) => loadLine(id, context),
    to: async ({ id }: PostRow, _: unknown, context: Context) => loadUsers((await loadAddressees(id, context)).ids, context),
    othersInTalk: async (post: PostRow, _: unknown, context: Context) => loadUsers(await othersInTalk(post, context), context),
    threadId: ofThread(({ threadId }) => threadId),
    whoMayAnswer: ofThread(({ rule }) => rule.toUpperCase()),
    viewerMayAnswer: ofThread(({ mayAnswer }) => mayAnswer),
    viewerBeganThread: ofThread(({ began }) => began),
    viewerInThread: ({ id }: PostRow, _: unknown, context: Context) => takesPartInThread(id, context),
    viewerLeftThread: ofThread(({ left }) => left),

    visibility: ({ closed, unlisted }: PostRow) => (closed ? 'FOLLOWERS' : unlisted ? 'UNLISTED' : 'PUBLIC'),
    hashtags: ({ text }: PostRow) => entitiesOf(text).hashtags.map(({ name }) => name),
    mentions: ({ id }: PostRow, _: unknown, { loaders }: Context) => loaders.mentions.load(id),
  },

  PostConnection: {
    grouped: (page: Connection<PostRow>, { publicOnly }: { publicOnly: boolean | null }, context: Context) =>
      groupPage(page, context, publicOnly ?? false),
  },

  ThreadLine: {
    post: ({ id, deleted, unwanted }: ThreadLine, _: unknown, { loaders }: Context) =>
      deleted || unwanted ? null : loaders.posts.load(id),
  },

  ThreadChange: {
    line: ({ postId }: ThreadChange, _: unknown, context: Context) => postId && loadLine(postId, context),
  },

  Mutation: threadMutations,

  Subscription: {
    async threadChanges(_: unknown, { id }: { id: string }, context: Context) {
      const post = await findPost(id, context);
      if (post === undefined) throw badUserInput('There is no such post.');
      return context.services.threadWatchers.watch(
        context.services.liveUpdates,
        context.viewerId,
        (await loadStanding(post.id, context)).threadId,
      );
    },
  },
};

function ofThread(pick: (standing: ThreadStanding) => unknown) {
  return async ({ id }: PostRow, _: unknown, context: Context) => pick(await loadStanding(id, context));
}

async function loadUsers(ids: readonly UserId[], { loaders }: Context) {
  return (await Promise.all(ids.map((id) => loaders.users.load(id)))).filter((user) => user !== null);
}
