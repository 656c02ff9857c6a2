import type { Feature } from '../../model/feature.ts';
import { deliveryDestinationsTable } from './table.ts';
import { retryWait, leaseWait } from '../../model/declarations/state-table.ts';

export const deliveryFeature: Feature = {
  state: {
    migrations: [deliveryDestinationsTable],
    tables: [
      {
        name: 'starling.delivery_destinations',
        description: 'paused destinations of email and Web Push',
        notInLogBecause: 'the data is short-lived',
        backup: 'none',
        onAccountDeletion: 'keep',
        expiry: { timestamp: 'expires_at' },
        timers: { paused_until: retryWait, probe_until: leaseWait },
        onErasure: 'rewrite',
      },
    ],
  },
  export: { noneBecause: 'it stores nothing about users' },
};
