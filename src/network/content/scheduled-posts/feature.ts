import type { Feature } from '../../model/feature.ts';
import { scheduledPostCommands } from './commands.ts';
import { scheduledPostErrors } from './errors.ts';
import { scheduledPostEvents } from './events.ts';
import type { ScheduleId } from './schedule-id.ts';
import { scheduledPosts } from './table.ts';

export const scheduledPostsFeature: Feature<'scheduledPosts'> = {
  events: scheduledPostEvents,
  commands: [scheduledPostCommands],
  errors: scheduledPostErrors,
  tables: [scheduledPosts],
  jobs: () => import('./jobs.ts'),
  resolvers: () => import('./resolvers.ts'),
  export: () => import('./export.ts'),
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    scheduledPosts: { events: typeof scheduledPostEvents; commands: [typeof scheduledPostCommands]; errors: typeof scheduledPostErrors };
  }
  interface CreatedIds {
    readonly scheduleId?: ScheduleId;
  }
}
