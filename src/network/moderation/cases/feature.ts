import type { Feature } from '../../model/feature.ts';
import { caseErrors } from './errors.ts';

/** The moderators' work: reviewing reports and appeals, and deciding on them. */
export const casesFeature: Feature<'cases'> = {
  errors: caseErrors,
  state: {
    // The migration of `account-status` creates this table.
    migrations: [],
    tables: [
      {
        name: 'starling.case_looks',
        description: 'which moderator is viewing which case',
        notInLogBecause: 'the data is short-lived',
        backup: 'none',
        onAccountDeletion: 'keep',
        expiry: { timestamp: 'until' },
        onErasure: { skipBecause: 'it contains only ids and times' },
      },
    ],
  },
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: "it is the staff's record" },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    cases: { errors: typeof caseErrors };
  }
}
