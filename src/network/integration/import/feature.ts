import type { Feature } from '../../model/feature.ts';
import type { ImportRunner } from './runner.ts';
import { originCommands, originEvents } from './origins.ts';
import { importsTable } from './table.ts';
import { leaseWait } from '../../model/declarations/state-table.ts';

export const importFeature: Feature<'import'> = {
  events: originEvents,
  commands: [originCommands],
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
  export: { noneBecause: 'it stores only the counts of recent imports, and hashes' },
};

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly imports: ImportRunner;
  }
}

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    import: { events: typeof originEvents; commands: [typeof originCommands] };
  }
}
