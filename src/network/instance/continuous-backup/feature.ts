import { leaseWait } from '../../model/declarations/state-table.ts';
import type { Feature } from '../../model/feature.ts';
import { continuousBackupTable } from './table.ts';

/** Only the progress of the backup, for monitoring. `src/operations/continuous-backup` does the work. */
export const continuousBackupFeature: Feature = {
  state: {
    migrations: [continuousBackupTable],
    tables: [
      {
        name: 'starling.continuous_backup',
        description: 'the progress of the continuous backup',
        notInLogBecause: 'it is read from the backup at each start',
        backup: 'none',
        onAccountDeletion: 'keep',
        expiry: 'by-feature',
        timers: { lease_ends: leaseWait },
        onErasure: { skipBecause: 'it stores nothing about users' },
      },
    ],
  },
  export: { noneBecause: 'it stores nothing about users' },
};
