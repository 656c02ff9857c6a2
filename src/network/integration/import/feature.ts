import type { Feature } from '../../model/feature.ts';
import type { ImportRunner } from './runner.ts';
import { importsTable } from './table.ts';
import { leaseWait } from '../../model/declarations/state-table.ts';

export const importFeature: Feature = {
  state: {
    migrations: [importsTable],
    tables: [
      {
        name: 'starling.imports',
        description: "the progress and summaries of members' imports",
        notInLogBecause: 'the data is short-lived',
        backup: 'none',
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: { timestamp: 'expires_at' },
        timers: { lease_ends: leaseWait, started_at: { waitMsMax: 0 } },
        onErasure: 'rewrite',
      },
    ],
  },
  export: { noneBecause: 'it stores only the counts of recent imports' },
};

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly imports: ImportRunner;
  }
}
