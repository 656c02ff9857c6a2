import type { Feature } from '../../model/feature.ts';
import { channelCommands } from './commands/channels.ts';
import { contentCommands } from './commands/content.ts';
import { relationCommands } from './commands/relations.ts';
import { migrationEvents } from './events.ts';
import { entryTimes, ledgerState, ledgerTables, rowVersions } from './ledger/tables.ts';
import { postCommands } from './commands/posts.ts';
import { removalChanges } from './table.ts';

export const migrationFeature: Feature<'migration'> = {
  events: migrationEvents,
  commands: [relationCommands, contentCommands, postCommands, channelCommands],
  tables: [removalChanges],
  state: { migrations: [ledgerTables, rowVersions, entryTimes], tables: ledgerState },
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'what it imports belongs to other features' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    migration: {
      events: typeof migrationEvents;
      commands: [typeof relationCommands, typeof contentCommands, typeof postCommands, typeof channelCommands];
    };
  }
}

declare module '../../model/context.ts' {
  interface NetworkServices {
    /** One process then has all actors and the log. */
    readonly hasEmbeddedLog: boolean;
  }
}
