import { projectionOf } from '../projections/tables/projection-of.ts';
import { absences } from './accounts/absences.ts';
import { blocks } from './blocks/table.ts';
import { accountChanges, endedRelations, entries } from './timelines/changes-tables.ts';
import { departuresOf } from './accounts/departures.ts';
import { hashtags, mentions } from './posts/entities-tables.ts';
import { follows } from './follows/table.ts';
import { mutes } from './blocks/mutes-table.ts';
import { notifications } from './notifications/table.ts';
import { pictureUses, posts } from './posts/table.ts';
import { bookmarks, likes, reposts } from './reactions/tables.ts';
import { replies } from './threads/table.ts';
import { reports } from './reports/table.ts';
import { postWords, userWords } from './search/tables.ts';
import { users } from './accounts/table.ts';

const tables = [
  users,
  absences,
  blocks,
  mutes,
  follows,
  posts,
  pictureUses,
  replies,
  hashtags,
  mentions,
  likes,
  reposts,
  bookmarks,
  notifications,
  reports,
  entries,
  endedRelations,
  accountChanges,
  postWords,
  userWords,
];

/** Users, the graph between them, posts and what people do with them: what timelines join, so one projection and one checkpoint. */
export const networkProjection = projectionOf({
  name: 'network',
  version: 4,
  tables,
  cleanUp: departuresOf(tables),
});
