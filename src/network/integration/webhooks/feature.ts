import type { Feature } from '../../model/feature.ts';
import { webhookEvents } from './events.ts';
import { webhookTable, skippedColumn } from './table.ts';
import { parseCursor } from '../event-feed/cursor.ts';
import { recordedCursor } from './checkpoint.ts';
import { limits } from '../../../config/limits.ts';
import { leaseWait } from '../../model/declarations/state-table.ts';

export const webhooksFeature: Feature<'webhooks'> = {
  events: webhookEvents,
  state: {
    migrations: [webhookTable, skippedColumn],
    tables: [
      {
        name: 'starling.webhook',
        description: "the webhook's latest checkpoint",
        notInLogBecause: 'it changes with every delivery; the log has a recent copy',
        backup: 'all',
        // The other columns get their defaults, which ends the lease and starts a new epoch.
        onRecovery: (row, { commit, cursor }) => ({
          cursor: parseCursor(row['cursor'] as string).commit > commit ? cursor : row['cursor'],
        }),
        onAccountDeletion: 'keep',
        expiry: 'never',
        timers: { leased_until: leaseWait, record_at: { waitMsMax: limits.webhookRecordIntervalMs } },
        onErasure: { skipBecause: 'it stores nothing about users' },
        dependsOnPositions: true,
      },
    ],
  },
  jobs: () => import('./jobs.ts'),
  runsIf: ({ webhook }) => webhook !== undefined,
  settings: [recordedCursor],
  export: { noneBecause: 'it stores nothing about users' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    webhooks: { events: typeof webhookEvents };
  }
}
