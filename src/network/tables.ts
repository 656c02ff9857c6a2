import { projectionOf } from '../projections/tables/projection-of.ts';
import { absences } from './accounts/absences.ts';
import { blocks, muteEnds, mutes } from './blocks/tables.ts';
import { filterTables } from './filters/tables.ts';
import { followedTags } from './followed-tags/table.ts';
import { listTables } from './lists/tables.ts';
import { defaultVisibilities, privacy } from './privacy/table.ts';
import { stateOriginTable } from './state-loss.ts';
import { accountChanges, endedRelations, entries } from './timelines/changes-tables.ts';
import { departuresOf } from './accounts/departures.ts';
import { hashtags, historyDates, mentions, pictureUses, posts } from './posts/tables.ts';
import { lockTables, movingOfFollows } from './locks/tables.ts';
import { follows } from './follows/table.ts';
import { notifications } from './notifications/table.ts';
import { unfollows } from './notifications/repeated-requests.ts';
import { postNews } from './notifications/post-news.ts';
import { postEdits } from './edits/table.ts';
import { pollTables } from './polls/tables.ts';
import { quotes } from './quotes/table.ts';
import { bookmarks, likes, reposts } from './reactions/tables.ts';
import { keptModerationTables, moderationTables } from './moderation/tables.ts';
import { replies, threadTables } from './threads/table.ts';
import { conversationMarksTable } from './messages/marks.ts';
import { messageTables } from './messages/tables.ts';
import { rateLimitExemptions } from './rates/exemptions.ts';
import { rateLimitUpgradeTable } from './rates/upgrade.ts';
import { reports } from './reports/table.ts';
import { historyWords, postWords, userWords } from './search/tables.ts';
import { accessColumns } from './accounts/access-columns.ts';
import { challengesTable } from './accounts/challenges.ts';
import { passkeys } from './passkeys/table.ts';
import { codeRedemptionsTable, idleAppColumns, oauthTables } from './oauth/tables.ts';
import { identities } from './identities/table.ts';
import { proofsOfSessions, recoveryCodes, users } from './accounts/table.ts';
import type { Projection } from '../projections/projection.ts';
import { live, tablesVersion } from './live-schema.ts';
import type { NonEmpty } from '../events/event-log.ts';
import { statisticsProjection } from '../projections/statistics/projection.ts';
import { appNotesTable } from './mastodon/table.ts';
import { readMarksTable } from './notifications/read-marks.ts';
import { joiningTables } from './joining/tables.ts';
import { webPushTables } from './web-push/tables.ts';
import { trackerTables } from './trackers/tables.ts';
import { addressesTable } from './addresses/table.ts';
import { deliveryDestinationsTable } from './delivery/table.ts';
import { dependencyHealthTable } from './health/table.ts';
import { mailTables } from './mail/tables.ts';
import { uploadsTable } from './media/uploads.ts';
import { pins } from './pins/table.ts';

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
  sequels: [movingOfFollows],
  cleanUp: departuresOf(tables),
});

/** All read models that a node of the network has. */
export const projections: NonEmpty<Projection> = [networkProjection, statisticsProjection];

export const projectionNames = projections.map(({ name }) => name);

/** What is kept beside the sessions, and not built from the log. */
export const keptTables = [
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
