import type { Feature } from '../../model/feature.ts';
import { recordCommands } from './commands.ts';
import { recordErrors } from './errors.ts';
import { recordEvents } from './events.ts';
import { recordPublicEvents } from './public-events.ts';
import { records } from './table.ts';

export const recordsFeature: Feature<'records'> = {
  events: recordEvents,
  publicEvents: recordPublicEvents,
  commands: [recordCommands],
  errors: recordErrors,
  tables: [records],
  export: () => import('./export.ts'),
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    records: { events: typeof recordEvents; commands: [typeof recordCommands]; errors: typeof recordErrors };
  }
}
