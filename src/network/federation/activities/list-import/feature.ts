import type { Feature } from '../../../model/feature.ts';
import { listImportErrors } from './errors.ts';
import { listImportTable } from './table.ts';
import { retryWait } from '../../../model/declarations/state-table.ts';

export const listImportFeature: Feature<'listImport'> = {
  errors: listImportErrors,
  state: {
    migrations: [listImportTable],
    tables: [
      {
        name: 'starling.list_import_entries',
        description: 'progress of imported follow, block and mute lists',
        notInLogBecause: 'the data is short-lived',
        backup: 'none',
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: { timestamp: 'expires_at' },
        timers: { due_at: retryWait },
        onErasure: 'rewrite',
      },
    ],
  },
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'the resulting follows, blocks and mutes are exported' },
};

declare module '../../../model/feature.ts' {
  interface FeatureTypes {
    listImport: { errors: typeof listImportErrors };
  }
}
