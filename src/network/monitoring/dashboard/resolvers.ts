import type { Member } from '../../../actors/cluster/members.ts';
import { nameOf } from './node-events.ts';
import type { PostTrace } from './post-traces.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import {
  getBackupStatus,
  getCluster,
  getDamage,
  getDashboard,
  getFindings,
  getMediaStatus,
  listProjections,
  type ClusterSummary,
  type DashboardView,
} from './service.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    Cluster: ClusterSummary;
    MachineRoom: DashboardView;
    MachineNode: Member;
    PostTrace: PostTrace;
  }
}

export const resolvers = {
  Query: {
    cluster: (_, __, context) => getCluster(context),
    machineRoom: (_, __, context) => getDashboard(context),
  },

  Cluster: {
    projections: (_, __, context) => listProjections(context),
  },

  // While the database is down, its fields are null and the rest of the dashboard still works.
  MachineRoom: {
    findings: (_, __, context) => getFindings(context),
    damage: (_, __, context) => getDamage(context).catch(() => null),
    backups: (_, __, context) => getBackupStatus(context).catch(() => null),
    pictures: (_, __, context) => getMediaStatus(context),
    projections: (_, __, context) => listProjections(context).catch(() => null),
  },

  MachineNode: {
    name: nameOf,
    pid: ({ pid }) => pid ?? null,
  },

  PostTrace: {
    post: ({ postId }, _, { loaders }) => loaders.posts.load(postId).catch(() => null),
  },
} satisfies Resolvers;
