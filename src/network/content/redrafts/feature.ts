import { limits } from '../../../config/limits.ts';
import type { Feature } from '../../model/feature.ts';
import { keepRows } from '../../model/declarations/recovery.ts';
import { redraftComparisons, redraftsTable } from './table.ts';

export const redraftsFeature: Feature = {
  state: {
    migrations: [redraftsTable, redraftComparisons],
    tables: [
      {
        name: 'starling.redrafts',
        description: 'posts and messages that a Mastodon app may be redrafting',
        notInLogBecause: 'the data is short-lived',
        backup: 'all',
        onRecovery: keepRows,
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: { timestamp: 'expires_at' },
        timers: { expires_at: { lifetimeMsMax: limits.redraftExpectedMs } },
        onErasure: { skipBecause: 'it contains only ids and usernames' },
      },
    ],
  },
  export: { noneBecause: 'it stores nothing that the user wrote' },
};
