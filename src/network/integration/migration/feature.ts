import type { Feature } from '../../model/feature.ts';
import { channelCommands } from './commands/channels.ts';
import { contentCommands } from './commands/content.ts';
import { relationCommands } from './commands/relations.ts';
import { migrationEvents } from './events.ts';
import { entryTimes, ledgerState, ledgerTables, rowVersions, statedAudiences } from './ledger/tables.ts';
import { postCommands } from './commands/posts.ts';
import { removalChanges } from './table.ts';
import { holdEvents, holdsStream } from './holds/events.ts';
import { migrationHolds } from './holds/table.ts';
import { deletionEvents } from './deletions/events.ts';
import { deletionCommands } from './deletions/commands.ts';
import { deferredDeletions } from './deletions/table.ts';

export const migrationFeature: Feature<'migration'> = {
  events: { ...migrationEvents, ...holdEvents, ...deletionEvents },
  commands: [relationCommands, contentCommands, postCommands, channelCommands, deletionCommands],
  tables: [removalChanges, migrationHolds, deferredDeletions],
  systemStreamOf: (event) => event.type === 'MigrationHoldsChanged' && holdsStream,
  jobs: () => import('./jobs.ts'),
  state: { migrations: [ledgerTables, rowVersions, entryTimes, statedAudiences], tables: ledgerState },
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'what it imports belongs to other features' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    migration: {
      events: typeof migrationEvents & typeof holdEvents & typeof deletionEvents;
      commands: [typeof relationCommands, typeof contentCommands, typeof postCommands, typeof channelCommands, typeof deletionCommands];
    };
  }
}

declare module '../../model/context.ts' {
  interface NetworkServices {
    /** One process then has all actors and the log. */
    readonly hasEmbeddedLog: boolean;
  }
}
