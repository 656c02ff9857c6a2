import type { Feature } from '../../../model/feature.ts';
import { ledgerEmojis, ledgerTable } from './table.ts';
import { keepIfCreatedBy } from '../../../model/declarations/recovery.ts';

export const ledgerFeature: Feature = {
  state: {
    migrations: [ledgerTable, ledgerEmojis],
    tables: [
      {
        name: 'starling.federation_ledger',
        description: 'ids of federated activities',
        notInLogBecause: 'they only match replies and retries to earlier activities',
        backup: 'all',
        // A later activity is not in the recovered log, so it must not count as a duplicate if it arrives again.
        onRecovery: keepIfCreatedBy('received_at'),
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: { timestamp: 'expires_at' },
        onErasure: 'rewrite',
      },
    ],
  },
  export: { noneBecause: 'it stores only ids of the protocol' },
};
