import { projectionOf } from '../projections/tables/projection-of.ts';
import { absences } from './identity/accounts/absences.ts';
import { blocks, muteEnds, mutes } from './graph/blocks/tables.ts';
import { filterTables } from './graph/filters/tables.ts';
import { followedTags } from './graph/followed-tags/table.ts';
import { listTables } from './feeds/lists/tables.ts';
import { defaultVisibilities, privacy } from './identity/privacy/table.ts';
import { stateOriginTable } from './state-loss.ts';
import { accountChanges, endedRelations, entries } from './feeds/timelines/changes-tables.ts';
import { departuresOf } from './identity/accounts/departures.ts';
import { hashtags, historyDates, mentions, pictureUses, posts } from './content/posts/tables.ts';
import { lockTables, movingOfFollows } from './graph/follow-requests/tables.ts';
import { follows } from './graph/follows/table.ts';
import { notifications } from './feeds/notifications/table.ts';
import { unfollows } from './feeds/notifications/repeated-requests.ts';
import { postNews } from './feeds/notifications/post-news.ts';
import { postEdits } from './content/edits/table.ts';
import { pollTables } from './content/polls/tables.ts';
import { quotes } from './content/quotes/table.ts';
import { bookmarks, likes, reposts } from './content/reactions/tables.ts';
import { keptModerationTables, moderationTables } from './moderation/cases/tables.ts';
import { replies, threadTables } from './content/threads/table.ts';
import { conversationMarksTable } from './messaging/direct-messages/marks.ts';
import { messageTables } from './messaging/direct-messages/tables.ts';
import { rateLimitExemptions } from './instance/rate-limits/exemptions.ts';
import { rateLimitUpgradeTable } from './instance/rate-limits/upgrade.ts';
import { reports } from './moderation/reports/table.ts';
import { historyWords, postWords, userWords } from './feeds/search/tables.ts';
import { accessColumns } from './identity/accounts/access-columns.ts';
import { challengesTable } from './identity/accounts/challenges.ts';
import { passkeys } from './identity/passkeys/table.ts';
import { codeRedemptionsTable, idleAppColumns, oauthTables } from './identity/oauth/tables.ts';
import { identities } from './identity/oidc/table.ts';
import { proofsOfSessions, recoveryCodes, users } from './identity/accounts/table.ts';
import type { Projection } from '../projections/projection.ts';
import { live, tablesVersion } from './model/live-schema.ts';
import type { NonEmpty } from '../events/event-log.ts';
import { statisticsProjection } from '../projections/statistics/projection.ts';
import { appNotesTable } from './identity/oauth/app-state-table.ts';
import { readMarksTable } from './feeds/notifications/read-marks.ts';
import { joiningTables } from './identity/registration/tables.ts';
import { webPushTables } from './feeds/web-push/tables.ts';
import { trackerTables } from './reporting/trackers/tables.ts';
import { addressesTable } from './identity/email/table.ts';
import { deliveryDestinationsTable } from './instance/delivery/table.ts';
import { dependencyHealthTable } from './instance/health/table.ts';
import { mailTables } from './instance/mail/tables.ts';
import { uploadsTable } from './instance/media/uploads.ts';
import { pins } from './content/pins/table.ts';

const tables = [
  users,
  recoveryCodes,
  passkeys,
  identities,
  absences,
  blocks,
  mutes,
  muteEnds,
  ...filterTables,
  followedTags,
  ...listTables,
  privacy,
  defaultVisibilities,
  follows,
  ...lockTables,
  posts,
  historyDates,
  pictureUses,
  replies,
  ...threadTables,
  hashtags,
  mentions,
  likes,
  reposts,
  postEdits,
  quotes,
  ...pollTables,
  postNews,
  bookmarks,
  pins,
  notifications,
  unfollows,
  reports,
  rateLimitExemptions,
  ...messageTables,
  ...moderationTables,
  entries,
  endedRelations,
  accountChanges,
  postWords,
  historyWords,
  userWords,
];

/** Users, the graph between them, posts and what people do with them: what timelines join, so one projection and one checkpoint. */
export const networkProjection = projectionOf({
  name: 'network',
  schema: live,
  formerSchemas: ['network', 'network2', 'network3', 'network4'],
  version: tablesVersion,
  tables,
  afterBatch: [movingOfFollows],
  cleanUp: departuresOf(tables),
});

/** All read models that a node of the network has. */
export const projections: NonEmpty<Projection> = [networkProjection, statisticsProjection];

export const projectionNames = projections.map(({ name }) => name);

/** What is kept beside the sessions, and not built from the log. */
export const stateTables = [
  // Declare each new table in `state-tables.ts` too.
  proofsOfSessions,
  challengesTable,
  oauthTables,
  stateOriginTable,
  idleAppColumns,
  codeRedemptionsTable,
  readMarksTable,
  conversationMarksTable,
  joiningTables,
  appNotesTable,
  keptModerationTables,
  rateLimitUpgradeTable,
  trackerTables,
  addressesTable,
  mailTables,
  accessColumns,
  webPushTables,
  dependencyHealthTable,
  deliveryDestinationsTable,
  uploadsTable,
];
