import type { Feature } from '../../model/feature.ts';
import { setupErrors } from './errors.ts';
import { setupLinksTable } from './links.ts';

/** The one-time link that gives a site its operator. */
export const setupFeature: Feature<'setup'> = {
  errors: setupErrors,
  state: {
    migrations: [setupLinksTable],
    tables: [
      {
        name: 'starling.setup_links',
        description: 'setup links',
        notInLogBecause: 'they are short-lived secrets that work once',
        backup: 'none',
        onAccountDeletion: 'keep',
        expiry: { timestamp: 'expires_at' },
        onErasure: { skipBecause: 'it stores nothing about users' },
      },
    ],
  },
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it stores nothing about users' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    setup: { errors: typeof setupErrors };
  }
}
