import { entitiesOf } from '../../words/entities.ts';
import type { PostRow } from '../rows.ts';
import { connectionOf, pageRange } from '../../gateway/connections.ts';
import { postEdge } from '../rows.ts';
import type { CursorKind, PageArguments } from '../../gateway/connections.ts';
import type { Context } from '../context.ts';
import { badUserInput } from '../../gateway/errors.ts';

/** Posts that `ancestors` and `thread` give at the most. */
const threadPostsMax = 4_096;

/** What a post answers, what answers it, and what its text names. */
export const threads = {
  Post: {
    isReply: ({ inReplyTo }: PostRow) => inReplyTo !== null,
    inReplyTo: ({ inReplyTo }: PostRow, _: unknown, { loaders }: Context) => (inReplyTo === null ? null : loaders.posts.load(inReplyTo)),

    async replies({ id }: PostRow, args: PageArguments, { services, loaders }: Context) {
      const kind: CursorKind = `replies/${id}`;
      const page = await loaders.replies.load(id, pageRange(args, kind, services.logId));
      return connectionOf(page, services.logId, (row) => postEdge(kind, row));
    },

    ancestors: ({ id, inReplyTo }: PostRow, _: unknown, { services, viewerId }: Context) =>
      inReplyTo === null ? [] : services.readModel.ancestors(viewerId, id, threadPostsMax),

    thread({ id }: PostRow, { first, skip }: { first: number; skip: number }, { services, viewerId }: Context) {
      if (first < 1 || first > threadPostsMax) throw badUserInput(`"first" is 1 to ${threadPostsMax}, not ${first}.`);
      if (skip < 0) throw badUserInput(`"skip" is 0 or more, not ${skip}.`);
      return services.readModel.thread(viewerId, id, skip, first);
    },

    visibility: ({ unlisted }: PostRow) => (unlisted ? 'UNLISTED' : 'PUBLIC'),
    hashtags: ({ text }: PostRow) => entitiesOf(text).hashtags.map(({ name }) => name),
    mentions: ({ id }: PostRow, _: unknown, { loaders }: Context) => loaders.mentions.load(id),
  },
};
