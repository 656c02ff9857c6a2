import type { Feature } from '../../model/feature.ts';
import { ledgerTable } from './table.ts';

export const ledgerFeature: Feature = {
  state: {
    migrations: [ledgerTable],
    tables: [
      {
        name: 'starling.federation_ledger',
        description: 'ids of federated activities',
        notInLogBecause: 'they only match replies and retries to earlier activities',
        backup: 'all',
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: { timestamp: 'expires_at' },
        onErasure: 'rewrite',
      },
    ],
  },
  export: { noneBecause: 'it stores only ids of the protocol' },
};
