import { machineRoom } from '../gateway/machine-room/resolvers.ts';
import { accounts } from './accounts/api.ts';
import { blocks } from './blocks/api.ts';
import { cluster } from '../gateway/resolvers/cluster.ts';
import { follows } from './follows/api.ts';
import { media } from './media/api.ts';
import { node, typeOfNode } from './node-api.ts';
import { posts } from './posts/api.ts';
import { notifications } from './notifications/api.ts';
import { reactions } from './reactions/api.ts';
import { reports } from './reports/api.ts';
import { search, typeOfFound } from './search/api.ts';
import { sessions } from './accounts/sessions-api.ts';
import { statistics } from '../gateway/resolvers/statistics.ts';
import { threads } from './threads/api.ts';
import { timelines } from './timelines/api.ts';
import type { Resolvers } from '../gateway/graphql/resolver.ts';
import { trackers } from '../gateway/trackers/resolvers.ts';
import { users } from './accounts/users-api.ts';

/** One file for each concern, with all its queries, mutations, subscriptions and fields of types. A new concern is a file and a line here. */
export const resolvers: readonly Resolvers[] = [
  accounts,
  blocks,
  cluster,
  follows,
  machineRoom,
  media,
  node,
  notifications,
  posts,
  reactions,
  reports,
  search,
  sessions,
  statistics,
  threads,
  timelines,
  trackers,
  users,
];

/** Says what a row is, where the schema leaves it open. */
export const typeResolvers = { Node: typeOfNode, SearchResult: typeOfFound } as const;
