import type { Feature } from '../../../model/feature.ts';
import { outboxTables, retractionColumns, stateColumns } from './tables.ts';
import { keepRows } from '../../../model/declarations/recovery.ts';
import { retryWait, leaseWait } from '../../../model/declarations/state-table.ts';
import { outboxEvents } from './events.ts';
import { progressSetting } from './progress.ts';
import { limits } from '../../../../config/limits.ts';
import { live } from '../../../model/sql/live-schema.ts';

const queue = {
  notInLogBecause: 'a restored system must send only retractions and changes of state again, which it finds in the log',
  backup: 'none',
  onAccountDeletion: 'keep',
  onErasure: 'rewrite',
} as const;

export const federationOutboxFeature: Feature<'federationOutbox'> = {
  events: outboxEvents,
  settings: [progressSetting],
  state: {
    migrations: [outboxTables, retractionColumns, stateColumns],
    tables: [
      {
        ...queue,
        name: 'starling.federation_peers',
        description: 'health of other servers',
        expiry: { timestamp: 'expires_at' },
        timers: { due_at: { waitMsMax: limits.federationRetryMs }, paused_until: retryWait, leased_until: leaseWait },
      },
      {
        ...queue,
        name: 'starling.federation_deliveries',
        description: 'unsent activities',
        expiry: { timestamp: 'expires_at' },
        timers: { retry_at: { waitMsMax: limits.federationRetryMs } },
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
      {
        name: 'starling.federation_undelivered',
        description: 'direct messages that another server has not accepted',
        notInLogBecause: 'it changes with each attempt',
        backup: 'all',
        onRecovery: keepRows,
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: 'by-feature',
        onErasure: {
          rewriteAfter: (database) =>
            database.query({
              text: `delete from starling.federation_undelivered where not exists (select from ${live}.messages where id = message_id)`,
            }),
        },
      },
    ],
  },
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it stores only ids of the protocol' },
};

declare module '../../../model/feature.ts' {
  interface FeatureTypes {
    federationOutbox: { events: typeof outboxEvents };
  }
}
