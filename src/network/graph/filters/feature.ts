import type { Feature } from '../../model/feature.ts';
import { wordMuteCommands } from './commands.ts';
import { filterErrors } from './errors.ts';
import { filterEvents } from './events.ts';
import { filterCommands } from './filter-commands.ts';
import { unrecordedWordGroups } from './unrecorded-rows.ts';
import type { MutedWords } from './muted-words.ts';
import { filterTables } from './tables.ts';

export const filtersFeature: Feature<'filters'> = {
  events: filterEvents,
  commands: [wordMuteCommands, filterCommands],
  errors: filterErrors,
  tables: filterTables,
  unrecordedRows: [unrecordedWordGroups],
  jobs: () => import('./jobs.ts'),
  resolvers: () => import('./resolvers.ts'),
  export: () => import('./export.ts'),
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    filters: { events: typeof filterEvents; commands: [typeof wordMuteCommands, typeof filterCommands]; errors: typeof filterErrors };
  }
  interface CreatedIds {
    readonly filterId?: string;
  }
}

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly mutedWords: MutedWords;
  }
}
