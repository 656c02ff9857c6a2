import type { Feature } from '../../model/feature.ts';
import { announcementCommands } from './commands.ts';
import { announcementErrors } from './errors.ts';
import { announcementEvents, announcementStream } from './events.ts';
import { announcements, dismissals } from './tables.ts';
import type { AnnouncementWatchers } from './watchers.ts';

/** Notices from the staff to every member. */
export const announcementsFeature: Feature<'announcements'> = {
  events: announcementEvents,
  commands: [announcementCommands],
  errors: announcementErrors,
  tables: [announcements, dismissals],
  systemStreamOf: ({ type }) => (type === 'AnnouncementSaved' || type === 'AnnouncementRemoved') && announcementStream,
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'announcements belong to the site, and dismissals have no meaning elsewhere' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    announcements: { events: typeof announcementEvents; commands: [typeof announcementCommands]; errors: typeof announcementErrors };
  }
}

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly announcementWatchers: AnnouncementWatchers;
  }
}
