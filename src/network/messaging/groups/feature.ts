import type { Feature } from '../../model/feature.ts';
import { groupCommands } from './commands.ts';
import { groupErrors } from './errors.ts';
import { groupEvents } from './events.ts';
import { groupTables } from './tables.ts';

/** Naming, extending and leaving group conversations. */
export const groupsFeature: Feature<'groups'> = {
  events: groupEvents,
  hidesEvents: true,
  commands: [groupCommands],
  errors: groupErrors,
  tables: groupTables,
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'names and other changes are exported with the direct messages' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    groups: { events: typeof groupEvents; commands: [typeof groupCommands]; errors: typeof groupErrors };
  }
}
