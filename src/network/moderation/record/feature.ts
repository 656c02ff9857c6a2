import type { Feature } from '../../model/feature.ts';
import { moderationRecord } from './table.ts';

/** The audit trail of all staff actions. */
export const recordFeature: Feature = {
  tables: [moderationRecord],
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: "it is the staff's record" },
};
