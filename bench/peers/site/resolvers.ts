import type { IResolvers } from 'mercurius';
import { viewerIn } from '../gateway.ts';
import { groupByThread } from './grouping.ts';
import { numberOf, type NewPost, type SitePeer, type SiteWrites } from './site-peer.ts';
import { lineView, notificationView, postView, threadView, userView, likesView } from './views.ts';

/** Each root field builds its whole result, so that nested fields need neither resolvers nor further queries. */
export function siteResolvers(peer: SitePeer): IResolvers {
  return {
    Query: {
      async homeTimeline(_: unknown, { first }: { first: number }, context: unknown) {
        const viewer = viewerIn(context);
        const { rows, pageInfo } = pageOf(await peer.home(viewer, first + 1), first);
        const edges = rows.map((row) => ({
          cursor: row.entry,
          node: row,
          repostedBy: row.reposter_handle && { handle: row.reposter_handle, name: row.reposter_name },
        }));
        return { edges, pageInfo, grouped: await groupByThread(rows, (numbers) => peer.posts(viewer, numbers)) };
      },

      async postByUrl(_: unknown, { url }: { url: string }, context: unknown, { variableValues }) {
        const [viewer, number] = [viewerIn(context), numberOf(url)];
        // graphql-jit passes the values themselves, unlike graphql-js.
        const { first } = (variableValues.coerced ?? variableValues) as { readonly first: number };
        const rows = await peer.thread(viewer, number, first);
        const at = rows.findIndex(({ path }) => path.endsWith(number));
        const lines = rows.map((row) => lineView(row, viewer, rows[0]!.author_id));
        const line = lines[at];
        return line && { line, linesAbove: lines.slice(0, at), linesBelow: lines.slice(at + 1), ...line.post, ...threadView(rows[0]!) };
      },

      async notificationGroups(_: unknown, { first }: { first: number }, context: unknown) {
        const viewer = viewerIn(context);
        const { rows, pageInfo } = pageOf(await peer.notifications(viewer, first + 1), first);
        return { edges: rows.map((row) => ({ cursor: row.entry, node: notificationView(row, viewer) })), pageInfo };
      },
    },
    ...(peer.writes && { Mutation: mutations(peer.writes) }),
  };
}

function mutations(writes: SiteWrites) {
  return {
    async like(_: unknown, { input }: { input: { id: string } }, context: unknown) {
      const { id, likeCount } = await writes.like(viewerIn(context), input.id);
      return { post: { id, ...likesView(likeCount, true) }, userErrors: [] };
    },
    async follow(_: unknown, { input }: { input: { handle: string } }, context: unknown) {
      const { id, handle, name, followerCount } = await writes.follow(viewerIn(context), input.handle);
      const viewerFollowOptions = { notify: false, hideReposts: false };
      return { user: { followerCount, viewerFollowOptions, ...userView(id, handle, name, true) }, userErrors: [] };
    },
    async createPost(_: unknown, { input }: { input: NewPost }, context: unknown) {
      const row = await writes.createPost(viewerIn(context), input);
      return { post: postView(row), commandId: input.commandId ?? row.id, position: row.path, userErrors: [] };
    },
  };
}

/** `found` has one extra row if there is a next page. */
function pageOf<Row extends { readonly entry: string }>(found: readonly Row[], first: number) {
  const rows = found.slice(0, first);
  return { rows, pageInfo: { hasNextPage: found.length > first, endCursor: rows.at(-1)?.entry, position: rows[0]?.entry ?? '' } };
}
