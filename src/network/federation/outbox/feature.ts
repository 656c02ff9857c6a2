import type { Feature } from '../../model/feature.ts';
import { outboxTables } from './tables.ts';
import { keepRows } from '../../model/recovery.ts';
import { retryWait, leaseWait } from '../../model/state-table.ts';

const queue = {
  notInLogBecause: 'a restored system must not send anything again',
  backup: 'none',
  onAccountDeletion: 'keep',
  onErasure: 'rewrite',
} as const;

export const federationOutboxFeature: Feature = {
  state: {
    migrations: [outboxTables],
    tables: [
      {
        ...queue,
        name: 'starling.federation_peers',
        description: 'health of other servers',
        expiry: { timestamp: 'expires_at' },
        timers: { due_at: retryWait, paused_until: retryWait, leased_until: leaseWait },
      },
      {
        ...queue,
        name: 'starling.federation_deliveries',
        description: 'unsent activities',
        expiry: { timestamp: 'expires_at' },
        timers: { retry_at: retryWait },
        dependsOnPositions: true,
      },
      {
        name: 'starling.federation_reach',
        description: 'servers that have copies of posts',
        notInLogBecause: 'it only widens the delivery of deletions',
        backup: 'all',
        // Other servers keep their copies, whatever this one forgets.
        onRecovery: keepRows,
        onAccountDeletion: 'by-feature',
        owner: 'user_id',
        expiry: 'never',
        onErasure: 'rewrite',
      },
    ],
  },
  export: { noneBecause: 'it stores only ids of the protocol' },
};
