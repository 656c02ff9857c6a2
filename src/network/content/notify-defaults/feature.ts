import type { Feature } from '../../model/feature.ts';
import { applyNotifyDefaults } from './apply.ts';
import { notifyDefaultCommands } from './commands.ts';
import { notifyDefaultEvents } from './events.ts';
import { notifyDefaultTables } from './tables.ts';

export const notifyDefaultsFeature: Feature<'notifyDefaults'> = {
  events: notifyDefaultEvents,
  commands: [notifyDefaultCommands],
  tables: notifyDefaultTables,
  afterBatch: [applyNotifyDefaults],
  jobs: () => import('./jobs.ts'),
  export: { noneBecause: 'a default belongs to its channel' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    notifyDefaults: { events: typeof notifyDefaultEvents; commands: [typeof notifyDefaultCommands] };
  }
}
