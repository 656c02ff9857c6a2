import type { Route } from '../route.ts';
import { accountRoutes } from './accounts.ts';
import { announcementRoutes } from './announcements.ts';
import { asyncRefreshRoutes } from './async-refreshes.ts';
import { withMessageFallback, conversationRoutes } from './conversations.ts';
import { directoryRoutes } from './directory.ts';
import { domainBlockRoutes } from './domain-blocks.ts';
import { filterRoutes } from './filters.ts';
import { unsupportedRoutes } from './unsupported.ts';
import { linkRoutes } from './links.ts';
import { listRoutes } from './lists.ts';
import { markerRoutes } from './markers.ts';
import { mediaRoutes } from './media.ts';
import { notificationGroupRoutes } from './notification-groups.ts';
import { notificationPolicyRoutes } from './notification-policy.ts';
import { notificationRoutes } from './notifications.ts';
import { pollRoutes } from './polls.ts';
import { postingRoutes } from './posting.ts';
import { profileRoutes } from './profile.ts';
import { reactionRoutes } from './reactions.ts';
import { relationshipRoutes } from './relationships.ts';
import { reportRoutes } from './reports.ts';
import { scheduledStatusRoutes } from './scheduled-statuses.ts';
import { searchRoutes } from './search.ts';
import { statusRoutes } from './statuses.ts';
import { tagRoutes } from './tags.ts';
import { timelineRoutes } from './timelines.ts';
import { trendRoutes } from './trends.ts';

export const endpoints: readonly Route[] = [
  ...accountRoutes,
  ...announcementRoutes,
  ...asyncRefreshRoutes,
  ...conversationRoutes,
  ...directoryRoutes,
  ...domainBlockRoutes,
  ...filterRoutes,
  ...unsupportedRoutes,
  ...linkRoutes,
  ...listRoutes,
  ...markerRoutes,
  ...mediaRoutes,
  ...notificationGroupRoutes,
  ...notificationPolicyRoutes,
  ...notificationRoutes,
  ...pollRoutes,
  ...postingRoutes,
  ...profileRoutes,
  ...reactionRoutes,
  ...relationshipRoutes,
  ...reportRoutes,
  ...scheduledStatusRoutes,
  ...searchRoutes,
  ...statusRoutes,
  ...tagRoutes,
  ...timelineRoutes,
  ...trendRoutes,
].map(withMessageFallback);
