import type { Connection } from '../../../gateway/connections.ts';
import { toPayload, type Payload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import type { ChannelMeasure } from '../../model/graphql/schema.generated.ts';
import { actionOf, postIdOf, type LogEntry } from './entry.ts';
import type { RevertResult } from './events.ts';
import type { PlannedChanges, RevertPreview } from './revert/preview.ts';
import type { Revert } from './revert/queries.ts';
import {
  getActor,
  getAffectedUsers,
  getRevertPreview,
  getLatestRevert,
  getLinkUsers,
  getPost,
  getRemovedPost,
  getRevert,
  getUser,
  listLog,
  revertChannelActions,
} from './service.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    ChannelLogEntry: LogEntry;
    ChannelLogConnection: Connection<LogEntry>;
    ChannelRevert: Revert;
    ChannelRevertPreview: RevertPreview;
    ChannelRevertChanges: PlannedChanges;
    RevertChannelActionsPayload: Payload & { readonly revert?: Revert | undefined };
  }
}

const sum = (results: readonly RevertResult[]): number => results.reduce((total, { count }) => total + count, 0);

export const resolvers = {
  Mutation: {
    revertChannelActions: (_, { input }, context) => toPayload(revertChannelActions(context, input)),
  },
  Channel: {
    log: (channel, args, context) => listLog(context, channel, args),
    latestRevert: (channel, _, context) => getLatestRevert(context, channel),
    revertPreview: (channel, args, context) => getRevertPreview(context, channel, args),
  },
  ChannelRevertChanges: {
    users: (changes, _, context) => getAffectedUsers(context, changes),
  },
  ChannelLogEntry: {
    id: ({ place }) => place,
    action: actionOf,
    actor: (entry, _, context) => getActor(context, entry),
    user: (entry, _, context) => getUser(context, entry),
    postId: postIdOf,
    post: (entry, _, context) => getPost(context, entry),
    removedPost: (entry, _, context) => getRemovedPost(context, entry),
    measures: ({ kind, after }) => (kind === 'DECISION' ? (after!.split(' ') as ChannelMeasure[]) : []),
    linkUsedBy: (entry, _, context) => getLinkUsers(context, entry),
    revert: (entry, _, context) => getRevert(context, entry),
  },
  ChannelRevert: {
    reverted: ({ results }) => sum(results.filter(({ outcome }) => outcome === 'REVERTED')),
    skipped: ({ results }) => sum(results.filter(({ outcome }) => outcome !== 'REVERTED')),
  },
} satisfies Resolvers;
