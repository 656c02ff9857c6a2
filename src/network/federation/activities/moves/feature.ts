import type { Feature } from '../../../model/feature.ts';
import { moveCommands } from './commands.ts';
import { moveErrors } from './errors.ts';
import { moveEvents } from './events.ts';
import { accountAliases, recentMovesTable } from './tables.ts';
import { limits } from '../../../../config/limits.ts';

export const movesFeature: Feature<'moves'> = {
  events: moveEvents,
  commands: [moveCommands],
  errors: moveErrors,
  tables: [accountAliases],
  state: {
    migrations: [recentMovesTable],
    tables: [
      {
        name: 'starling.federation_moves',
        description: 'recent moves of remote accounts',
        notInLogBecause: 'the data is short-lived',
        backup: 'none',
        onAccountDeletion: 'keep',
        expiry: { timestamp: 'expires_at' },
        timers: { expires_at: { lifetimeMsMax: limits.moveCooldownMs } },
        onErasure: 'rewrite',
      },
    ],
  },
  resolvers: () => import('./resolvers.ts'),
  export: () => import('./export.ts'),
};

declare module '../../../model/feature.ts' {
  interface FeatureTypes {
    moves: { events: typeof moveEvents; commands: [typeof moveCommands]; errors: typeof moveErrors };
  }
}
