import { cluster, machineRoom } from './machine-room/api.ts';
import { about } from './about/api.ts';
import { joining } from './joining/api.ts';
import { accounts } from './accounts/api.ts';
import { waysIn } from './accounts/ways-in-api.ts';
import { passkeys } from './passkeys/api.ts';
import { oauth } from './oauth/api.ts';
import { identities } from './identities/api.ts';
import { blocks } from './blocks/api.ts';
import { filters } from './filters/api.ts';
import { followedTags } from './followed-tags/api.ts';
import { lists } from './lists/api.ts';
import { privacy } from './privacy/api.ts';
import { suggestions } from './suggestions/api.ts';
import { follows } from './follows/api.ts';
import { locks } from './locks/api.ts';
import { node, typeOfNode } from './node-api.ts';
import { edits } from './edits/api.ts';
import { polls } from './polls/api.ts';
import { quotes } from './quotes/api.ts';
import { posts } from './posts/api.ts';
import { notifications } from './notifications/api.ts';
import { reactions } from './reactions/api.ts';
import { decisions } from './moderation/decisions-api.ts';
import { standing } from './moderation/standing-api.ts';
import { moderation } from './moderation/api.ts';
import { suspendedAccounts } from './blocks/suspended-api.ts';
import { reports } from './reports/api.ts';
import { search, typeOfFound } from './search/api.ts';
import { sessions } from './accounts/sessions-api.ts';
import { statistics } from './statistics/api.ts';
import { threads } from './threads/api.ts';
import { timelines } from './timelines/api.ts';
import type { Api, Resolvers } from '../gateway/graphql/schema.ts';
import { webPush } from './web-push/api.ts';
import { trackers } from './trackers/api.ts';
import { users } from './accounts/users-api.ts';
import { readSchemaText } from './schema.ts';
import { addresses } from './addresses/api.ts';
import { mail } from './mail/api.ts';
import { reset } from './reset/api.ts';
import { messages } from './messages/api.ts';
import { media } from './media/api.ts';
import { pins } from './pins/api.ts';

/** One file for each concern, with all its queries, mutations, subscriptions and fields of types. A new concern is a file and a line here. */
const resolvers: readonly Resolvers[] = [
  about,
  accounts,
  addresses,
  blocks,
  suspendedAccounts,
  cluster,
  filters,
  followedTags,
  lists,
  follows,
  locks,
  joining,
  machineRoom,
  mail,
  media,
  messages,
  moderation,
  decisions,
  standing,
  node,
  notifications,
  pins,
  posts,
  edits,
  polls,
  quotes,
  privacy,
  reactions,
  reports,
  reset,
  search,
  sessions,
  waysIn,
  passkeys,
  oauth,
  identities,
  statistics,
  suggestions,
  threads,
  timelines,
  trackers,
  users,
  webPush,
];

export const networkApi: Api = {
  // Relay takes a schema only if `node` has one argument. Other clients may pass `atLeast` too, as to every query.
  typeDefs: readSchemaText().replace('node(id: ID!)', 'node(id: ID!, atLeast: Position)'),
  resolvers,
  typeResolvers: { Node: typeOfNode, SearchResult: typeOfFound },
};
