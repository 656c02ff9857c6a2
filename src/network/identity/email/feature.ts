import type { Feature } from '../../model/feature.ts';
import { emailErrors } from './errors.ts';
import { addressesTable, addressTrustColumn } from './table.ts';

export const emailFeature: Feature<'email'> = {
  errors: emailErrors,
  state: {
    migrations: [addressesTable, addressTrustColumn],
    tables: [
      {
        name: 'starling.addresses',
        description: 'confirmed email addresses',
        backup: 'all',
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: 'never',
        onErasure: 'rewrite',
      },
    ],
  },
  resolvers: () => import('./resolvers.ts'),
  export: () => import('./export.ts'),
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    email: { errors: typeof emailErrors };
  }
}
