import type { Feature } from '../../model/feature.ts';
import { migrationCommands } from './commands.ts';
import { ledgerState, ledgerTables } from './tables.ts';

export const migrationFeature: Feature<'migration'> = {
  commands: [migrationCommands],
  state: { migrations: [ledgerTables], tables: ledgerState },
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'what it imports belongs to other features' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    migration: { commands: [typeof migrationCommands] };
  }
}
