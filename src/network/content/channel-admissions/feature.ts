import type { Feature } from '../../model/feature.ts';
import { channelAdmissionCommands } from './commands.ts';
import { channelAdmissionEvents } from './events.ts';
import { channelAdmissionTables } from './tables.ts';

export const channelAdmissionsFeature: Feature<'channelAdmissions'> = {
  events: channelAdmissionEvents,
  commands: [channelAdmissionCommands],
  tables: channelAdmissionTables,
  jobs: () => import('./jobs.ts'),
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'the resulting memberships are exported with the channels' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    channelAdmissions: { events: typeof channelAdmissionEvents; commands: [typeof channelAdmissionCommands] };
  }
}
