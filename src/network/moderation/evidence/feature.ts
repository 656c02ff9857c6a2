import type { Feature } from '../../model/feature.ts';
import { profileChanges } from './table.ts';

/** Posts, messages and profiles as they were when they were reported. */
export const evidenceFeature: Feature = {
  tables: [profileChanges],
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: "it is the staff's record" },
};
