import { Kind, type FragmentDefinitionNode, type GraphQLResolveInfo, type SelectionNode } from 'graphql';
import { parseRunId, parseUserId } from '../../events/ids.ts';
import type { NotificationRow } from '../../network/feeds/notifications/notification.ts';
import { getNotification } from '../../network/feeds/notifications/service.ts';
import type { Resolvers } from '../../network/model/graphql/resolvers.ts';
import { parsePostId } from '../../network/model/values/post-id.ts';
import type { PostRow } from '../../network/model/rows/post-row.ts';
import { waitForAtLeast } from '../../network/model/read-your-writes.ts';
import type { UserRow } from '../../network/model/rows/user-row.ts';
import { getRun } from '../../network/monitoring/statistics/service.ts';
import { findTracked } from '../../network/monitoring/trackers/service/read.ts';
import type { TrackedMessage, TrackerRow } from '../../network/monitoring/trackers/store.ts';
import type { ProjectionName } from '../../projections/projection.ts';
import type { RunRow } from '../../projections/statistics/queries.ts';

type Node = UserRow | PostRow | RunRow | NotificationRow | TrackerRow | TrackedMessage;
type Fragments = Readonly<Record<string, FragmentDefinitionNode>>;

export const node = {
  Query: {
    /**
     * Most ids are UUIDs: version 5 for users, and version 7 for posts and runs. A notification id combines its number and its recipient.
     */
    async node(_, { id, atLeast }, context, info): Promise<Node | null> {
      const postId = parsePostId(id);
      if (postId === undefined) {
        const userId = parseUserId(id);
        await waitForAtLeast(context, ['network'], atLeast);
        if (userId === undefined) return (await getNotification(context, id)) ?? findTracked(context, id);
        return (await context.loaders.users.load(userId)) ?? findTracked(context, id);
      }
      const required = requiredProjections(info);
      await waitForAtLeast(context, required, atLeast ?? context.loaders.minPosition);
      const post = required.includes('network') ? await context.loaders.posts.load(postId) : null;
      if (post !== null || !required.includes('statistics')) return post;
      const runId = parseRunId(id);
      return runId === undefined ? null : getRun(context, runId);
    },
  },
} satisfies Resolvers;

/** Nodes are rows of the read model. Each kind has a property that no other has. */
export function resolveNodeType(row: Node): string {
  if ('handle' in row) return 'User';
  if ('recipient' in row) return 'Notification';
  if ('track' in row) return 'Tracker';
  if ('messageId' in row) return 'TrackedMessage';
  return 'text' in row ? 'Post' : 'Run';
}

/** Returns the projections that the selection needs. A selection of only `id` could match a post or a run, so it needs both. */
function requiredProjections(info: GraphQLResolveInfo): readonly ProjectionName[] {
  const selections = info.fieldNodes.flatMap((field) => field.selectionSet?.selections ?? []);
  const types = new Set(selections.flatMap((selection) => typesOf(selection, info.fragments)));
  if (types.has('Node')) return ['network', 'statistics'];
  return [
    ...(types.has('Post') || types.has('User') || types.has('Notification') ? (['network'] as const) : []),
    ...(types.has('Run') ? (['statistics'] as const) : []),
  ];
}

function typesOf(selection: SelectionNode, fragments: Fragments): string[] {
  if (selection.kind === Kind.FIELD) return ['Node'];
  const fragment = selection.kind === Kind.FRAGMENT_SPREAD ? fragments[selection.name.value] : selection;
  const condition = fragment?.typeCondition?.name.value;
  if (condition !== undefined && condition !== 'Node') return [condition];
  return (fragment?.selectionSet.selections ?? []).flatMap((inner) => typesOf(inner, fragments));
}
