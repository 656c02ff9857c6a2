import type { Feature } from '../../model/feature.ts';
import { reportCommands } from './commands.ts';
import { reportEvents } from './events.ts';
import { reportPublicEvents } from './public-events.ts';
import { reports } from './table.ts';

export const reportsFeature: Feature<'reports'> = {
  events: reportEvents,
  publicEvents: reportPublicEvents,
  commands: [reportCommands],
  tables: [reports],
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'the account status exports the reports that the user filed' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    reports: { events: typeof reportEvents; commands: [typeof reportCommands] };
  }
}
