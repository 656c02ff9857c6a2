import type { Route } from '../route.ts';
import { accountRoutes } from './accounts.ts';
import { filterRoutes } from './filters.ts';
import { lackingRoutes } from './lacking.ts';
import { linkRoutes } from './links.ts';
import { markerRoutes } from './markers.ts';
import { mediaRoutes } from './media.ts';
import { notificationRoutes } from './notifications.ts';
import { postingRoutes } from './posting.ts';
import { profileRoutes } from './profile.ts';
import { reactionRoutes } from './reactions.ts';
import { relationshipRoutes } from './relationships.ts';
import { searchRoutes } from './search.ts';
import { statusRoutes } from './statuses.ts';
import { timelineRoutes } from './timelines.ts';

export const endpoints: readonly Route[] = [
  ...accountRoutes,
  ...filterRoutes,
  ...lackingRoutes,
  ...linkRoutes,
  ...markerRoutes,
  ...mediaRoutes,
  ...notificationRoutes,
  ...postingRoutes,
  ...profileRoutes,
  ...reactionRoutes,
  ...relationshipRoutes,
  ...searchRoutes,
  ...statusRoutes,
  ...timelineRoutes,
];
