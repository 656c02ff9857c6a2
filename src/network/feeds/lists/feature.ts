import type { Feature } from '../../model/feature.ts';
import { listCommands } from './commands.ts';
import { listErrors } from './errors.ts';
import { listEvents, type ListId } from './events.ts';
import { listTables } from './tables.ts';

export const listsFeature: Feature<'lists'> = {
  events: listEvents,
  commands: [listCommands],
  errors: listErrors,
  tables: listTables,
  resolvers: () => import('./resolvers.ts'),
  export: () => import('./export.ts'),
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    lists: { events: typeof listEvents; commands: [typeof listCommands]; errors: typeof listErrors };
  }
  interface CreatedIds {
    readonly listId?: ListId;
  }
}
