import type { Feature } from '../../model/feature.ts';
import { appNotesTable, legacyAppNotesIndex } from './app-state-table.ts';
import { oauthTables, idleAppColumns, codeRedemptionsTable } from './tables.ts';

export const oauthFeature: Feature = {
  state: {
    migrations: [oauthTables, idleAppColumns, codeRedemptionsTable, appNotesTable, legacyAppNotesIndex],
    tables: [
      {
        name: 'starling.apps',
        description: 'registered apps',
        backup: 'all',
        onAccountDeletion: 'keep',
        expiry: 'by-feature',
        onErasure: 'rewrite',
      },
      {
        name: 'starling.app_tokens',
        description: 'client credentials tokens',
        backup: 'all',
        onAccountDeletion: 'keep',
        expiry: 'by-feature',
        onErasure: { skipBecause: 'it stores nothing about users' },
      },
      {
        name: 'starling.code_redemptions',
        description: 'recently used OAuth codes',
        backup: 'none',
        onAccountDeletion: 'keep',
        expiry: { timestamp: 'expires_at' },
        onErasure: { skipBecause: 'it contains only ids and hashes of random secrets' },
      },
      {
        name: 'starling.app_notes',
        description: 'timeline markers and dismissed notifications of Mastodon apps',
        backup: 'all',
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: 'never',
        onErasure: 'rewrite',
      },
    ],
  },
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it stores credentials' },
};
