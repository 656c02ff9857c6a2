import type { Feature } from '../../model/feature.ts';
import { appNotesTable, unrecordedAppNotesIndex } from './app-state-table.ts';
import { oauthEvents, appStreamOf } from './events.ts';
import { unrecordedApps } from './outbox.ts';
import { authorizedApps, oauthTables, appOutbox, idleAppColumns, codeRedemptionsTable } from './tables.ts';
import { keepRows } from '../../model/declarations/recovery.ts';

export const oauthFeature: Feature<'oauth'> = {
  events: oauthEvents,
  tables: [authorizedApps],
  unrecordedRows: [unrecordedApps],
  state: {
    migrations: [oauthTables, idleAppColumns, appOutbox, codeRedemptionsTable, appNotesTable, unrecordedAppNotesIndex],
    tables: [
      {
        name: 'starling.apps',
        description: 'apps that no user has authorized yet',
        notInLogBecause: 'anonymous requests must not fill the log',
        backup: 'all',
        // Anyone can register an app and get a token for it, so these grant nothing. The event that recorded an app may be omitted.
        onRecovery: (row) => ({ ...row, recorded: null }),
        onAccountDeletion: 'keep',
        expiry: 'by-feature',
        onErasure: 'rewrite',
      },
      {
        name: 'starling.app_tokens',
        description: 'client credentials tokens',
        notInLogBecause: 'apps can request new tokens',
        backup: 'all',
        onRecovery: keepRows,
        onAccountDeletion: 'keep',
        expiry: 'by-feature',
        onErasure: { skipBecause: 'it stores nothing about users' },
      },
      {
        name: 'starling.code_redemptions',
        description: 'recently used OAuth codes',
        notInLogBecause: 'the data is short-lived',
        backup: 'none',
        onAccountDeletion: 'keep',
        expiry: { timestamp: 'expires_at' },
        onErasure: { skipBecause: 'it contains only ids and hashes of random secrets' },
      },
      {
        name: 'starling.app_notes',
        description: 'timeline markers and dismissed notifications of Mastodon apps',
        notInLogBecause: 'the log should not record when people read',
        backup: 'all',
        onRecovery: (row, { numericId }) =>
          !['marker', 'dismissed'].includes(row['kind'] as string) ||
          (JSON.stringify(row).match(/\b\d{18}\b/g) ?? []).every((id) => id <= numericId),
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: 'never',
        onErasure: 'rewrite',
      },
    ],
  },
  systemStreamOf: (event) => event.type === 'AppAuthorized' && appStreamOf(event.appId),
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it stores credentials' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    oauth: { events: typeof oauthEvents };
  }
}
