import type { Member } from '../../../actors/cluster/members.ts';
import type { Context } from '../../model/context.ts';
import type { Resolvers } from '../../../gateway/graphql/schema.ts';
import { nameOf } from './happenings.ts';
import type { PostTrace } from './post-traces.ts';
import { shardCount } from '../../../transport/transport.ts';
import { readPictureStatus } from './picture-status.ts';

/** The system at work, for operators. They look most when something is away, so that hides nothing else. */
export const machineRoom: Resolvers = {
  Query: {
    machineRoom(_: unknown, __: unknown, context: Context) {
      const { machineRoom: room, operators, clock, cluster } = context.services;
      operators.admit(context.viewerId);
      const { activities, happenings, posts } = room;
      return {
        at: clock.now(),
        nodes: cluster.nodes(),
        rates: activities.rates(),
        stages: activities.times(),
        replay: activities.replay(),
        happenings: happenings.latest,
        posts: posts.latest,
      };
    },
  },

  MachineRoom: {
    pictures: (_: unknown, __: unknown, { services }: Context) =>
      readPictureStatus(services.database, services.pictures.storage?.address, services.clock),
    projections: (_: unknown, __: unknown, { services }: Context) => services.cluster.projections().catch(() => null),
  },

  MachineNode: {
    name: nameOf,
    pid: ({ pid }: Member) => pid ?? null,
  },

  PostTrace: {
    post: ({ postId }: PostTrace, _: unknown, { loaders }: Context) => loaders.posts.load(postId).catch(() => null),
  },
};

export const cluster = {
  Query: {
    cluster(_: unknown, __: unknown, { services }: Context) {
      const { transport, eventLog } = services.cluster;
      return { nodes: services.cluster.nodes(), shardCount, transport, eventLog };
    },
  },

  Cluster: {
    // A function among the values above would be called by GraphQL itself, but not by compiled documents.
    projections: (_: unknown, __: unknown, { services }: Context) => services.cluster.projections(),
  },
};
