import { resolvers as machineRoom } from '../../network/reporting/dashboard/resolvers.ts';
import { about } from '../../network/instance/about/resolvers.ts';
import { joining } from '../../network/identity/registration/resolvers.ts';
import { accounts } from '../../network/identity/accounts/resolvers.ts';
import { waysIn } from '../../network/identity/accounts/ways-in-resolvers.ts';
import { passkeys } from '../../network/identity/passkeys/resolvers.ts';
import { oauth } from '../../network/identity/oauth/resolvers.ts';
import { identities } from '../../network/identity/oidc/resolvers.ts';
import { resolvers as blocks } from '../../network/graph/blocks/resolvers.ts';
import { resolvers as filters } from '../../network/graph/filters/resolvers.ts';
import { resolvers as followedTags } from '../../network/graph/followed-tags/resolvers.ts';
import { resolvers as lists } from '../../network/feeds/lists/resolvers.ts';
import { privacy } from '../../network/identity/privacy/resolvers.ts';
import { resolvers as suggestions } from '../../network/feeds/suggestions/resolvers.ts';
import { resolvers as follows } from '../../network/graph/follows/resolvers.ts';
import { resolvers as locks } from '../../network/graph/follow-requests/resolvers.ts';
import { node, typeOfNode } from './node.ts';
import { resolvers as edits } from '../../network/content/edits/resolvers.ts';
import { resolvers as polls } from '../../network/content/polls/resolvers.ts';
import { resolvers as quotes } from '../../network/content/quotes/resolvers.ts';
import { resolvers as posts } from '../../network/content/posts/resolvers.ts';
import { resolvers as notifications } from '../../network/feeds/notifications/resolvers.ts';
import { resolvers as reactions } from '../../network/content/reactions/resolvers.ts';
import { resolvers as reports } from '../../network/moderation/reports/resolvers.ts';
import { resolvers as search, typeResolvers } from '../../network/feeds/search/resolvers.ts';
import { sessions } from '../../network/identity/accounts/sessions-resolvers.ts';
import { resolvers as statistics } from '../../network/reporting/statistics/resolvers.ts';
import { resolvers as threads } from '../../network/content/threads/resolvers.ts';
import { resolvers as timelines } from '../../network/feeds/timelines/resolvers.ts';
import type { Api, Resolvers } from '../../gateway/graphql/schema.ts';
import { resolvers as webPush } from '../../network/feeds/web-push/resolvers.ts';
import { resolvers as trackers } from '../../network/reporting/trackers/resolvers.ts';
import { users } from '../../network/identity/accounts/users-resolvers.ts';
import { messageOf } from '../../network/errors.ts';
import { readExecutableSchemaText } from './schema-text.ts';
import { addresses } from '../../network/identity/email/resolvers.ts';
import { mail } from '../../network/instance/mail/resolvers.ts';
import { reset } from '../../network/identity/password-reset/resolvers.ts';
import { resolvers as messages } from '../../network/messaging/direct-messages/resolvers.ts';
import { resolvers as media } from '../../network/instance/media/resolvers.ts';
import { resolvers as pins } from '../../network/content/pins/resolvers.ts';
import { resolvers as roles } from '../../network/identity/roles/resolvers.ts';
import { resolvers as accountStatus } from '../../network/moderation/account-status/resolvers.ts';
import { resolvers as administration } from '../../network/moderation/administration/resolvers.ts';
import { resolvers as cases } from '../../network/moderation/cases/resolvers.ts';
import { resolvers as evidence } from '../../network/moderation/evidence/resolvers.ts';
import { resolvers as record } from '../../network/moderation/record/resolvers.ts';

/** One file for each concern, with all its queries, mutations, subscriptions and fields of types. A new concern is a file and a line here. */
const resolvers: readonly Resolvers[] = [
  { UserError: { message: messageOf } },
  about,
  accounts,
  addresses,
  blocks,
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
  roles,
  accountStatus,
  administration,
  cases,
  evidence,
  record,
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
  typeDefs: readExecutableSchemaText(),
  resolvers,
  typeResolvers: { Node: typeOfNode, ...typeResolvers },
};
