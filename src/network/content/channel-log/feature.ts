import type { Feature } from '../../model/feature.ts';
import { channelLogCommands } from './commands.ts';
import { channelLogErrors } from './errors.ts';
import { channelLogEvents } from './events.ts';
import { channelLogTables } from './tables.ts';

export const channelLogFeature: Feature<'channelLog'> = {
  events: channelLogEvents,
  commands: [channelLogCommands],
  errors: channelLogErrors,
  tables: channelLogTables,
  jobs: () => import('./jobs.ts'),
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'the log belongs to its channel, and only present managers may read it' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    channelLog: { events: typeof channelLogEvents; commands: [typeof channelLogCommands]; errors: typeof channelLogErrors };
  }
}
