import type { GraphQLResolveInfo } from 'graphql';
import type { UserId } from '../../../events/ids.ts';
import type { ProfileFilter } from './queries.ts';
import type { UserRow } from '../../model/rows.ts';
import { connectionOf, pageRange, startOf } from '../../../gateway/connections.ts';
import { postEdge } from '../../model/edges.ts';
import type { CursorKind, PageArguments, Since } from '../../../gateway/connections.ts';
import type { AtLeast } from '../../model/read-your-writes.ts';
import type { Context, NetworkServices } from '../../model/context.ts';
import { apiError, badUserInput } from '../../../gateway/errors.ts';
import { asksForCounts } from '../../model/graphql/asks-for-counts.ts';
import { isViewerGone, loadViewer } from '../../model/viewer.ts';
import { waitForAtLeast, waitForLogTail } from '../../model/read-your-writes.ts';
import { withoutMutedWords } from '../../graph/filters/muted-words.ts';
import { readHandle } from '../../model/lookups.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { parseHashtag } from '../../../text/entities.ts';
import type { Hashtag } from '../../../text/entities.ts';

// The arguments become a range, before anything waits. The further way of a home, a profile and the public timeline stands in `pages.ts`.

export const timelines = {
  Query: {
    async homeTimeline(_: unknown, args: { own?: boolean | null } & PageArguments & AtLeast, context: Context, info: GraphQLResolveInfo) {
      const { timelinePages, logId } = context.services;
      const viewerId = viewerOf(context);
      const range = pageRange(args, 'home', logId);
      await waitForAtLeast(context, ['network'], args.atLeast);
      const page = await withoutMutedWords(context, 'home', range, (part) =>
        timelinePages.home(viewerId, args.own ?? true, part, asksForCounts(info) && context.loaders),
      );
      // A deleted user may still have a session. An empty page is rare, so only there it costs a statement to find out.
      if (page.edges.length === 0 && (await isViewerGone({ ...context, viewerId }))) throw apiError('UNAUTHENTICATED');
      return page;
    },

    async publicTimeline(_: unknown, args: PageArguments & AtLeast, context: Context, info: GraphQLResolveInfo) {
      const { timelinePages, logId } = context.services;
      const range = pageRange(args, 'public', logId);
      await waitForAtLeast(context, ['network'], args.atLeast);
      return withoutMutedWords(context, 'public', range, (part) =>
        timelinePages.public(context.viewerId, part, asksForCounts(info) && context.loaders),
      );
    },

    async hashtagTimeline(_: unknown, args: { tag: string } & PageArguments & AtLeast, context: Context) {
      const { readModel, logId } = context.services;
      const { key, name } = readTag(args.tag);
      const kind: CursorKind = `tag/${name}`;
      const range = pageRange(args, kind, logId);
      await waitForAtLeast(context, ['network'], args.atLeast);
      return withoutMutedWords(context, 'public', range, async (part) =>
        connectionOf(await readModel.hashtagTimeline(context.viewerId, key, part), logId, (row) => postEdge(kind, row)),
      );
    },
  },

  User: {
    posts({ id }: UserRow, args: PageArguments & Partial<ProfileFilter>, { services, loaders }: Context, info: GraphQLResolveInfo) {
      const filter = { replies: args.replies ?? true, reposts: args.reposts ?? true };
      return loaders.profiles(filter, asksForCounts(info)).load(id, pageRange(args, `user/${id}`, services.logId));
    },
  },

  Subscription: {
    homeTimeline(_: unknown, args: Since, context: Context, info: GraphQLResolveInfo) {
      const { services } = context;
      return services.liveFeed.homeTimeline(viewerOf(context), startOf(args, 'home', services), asksForCounts(info));
    },

    /** Changes have no cursors. */
    homeTimelineChanges(_: unknown, { since }: Pick<Since, 'since'>, context: Context, info: GraphQLResolveInfo) {
      const { services } = context;
      return services.liveFeed.homeTimelineChanges(
        viewerOf(context),
        startOf({ since: since ?? null }, 'home', services),
        asksForCounts(info),
      );
    },

    async userTimeline(_: unknown, args: Since & { handle: string }, context: Context, info: GraphQLResolveInfo) {
      const { services, viewerId } = context;
      // So all that is pushed live is younger than the viewer, and a handle in its text is a mention.
      if (viewerId !== null) await loadViewer({ ...context, viewerId });
      const authorId = await findAuthor(services, args.handle);
      return services.liveFeed.userTimeline(viewerId, authorId, startOf(args, `user/${authorId}`, services), asksForCounts(info));
    },

    publicTimeline(_: unknown, args: Since, { services, viewerId }: Context, info: GraphQLResolveInfo) {
      return services.liveFeed.publicTimeline(viewerId, null, startOf(args, 'public', services), asksForCounts(info));
    },

    hashtagTimeline(_: unknown, args: Since & { tag: string }, { services, viewerId }: Context, info: GraphQLResolveInfo) {
      const { key, name } = readTag(args.tag);
      return services.liveFeed.publicTimeline(viewerId, key, startOf(args, `tag/${name}`, services), asksForCounts(info));
    },
  },
};

function readTag(typed: string): Hashtag {
  const tag = parseHashtag(typed);
  if (tag === undefined) throw badUserInput('A hashtag has 1 to 100 letters, digits and underscores, and at least one letter.');
  return tag;
}

async function findAuthor(services: NetworkServices, typed: string): Promise<UserId> {
  const handle = readHandle(typed);
  if (handle !== undefined) {
    const found = await services.readModel.userByHandle(handle);
    if (found) return found.id;
    // Perhaps registered a moment ago.
    await waitForLogTail(services);
    const foundNow = await services.readModel.userByHandle(handle);
    if (foundNow) return foundNow.id;
  }
  throw badUserInput('There is no user of that handle.');
}
