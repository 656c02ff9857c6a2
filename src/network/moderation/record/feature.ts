import type { Feature } from '../../model/feature.ts';
import { record } from './table.ts';

/** The audit trail of all staff actions. */
export const recordFeature: Feature = {
  tables: [record],
  export: { noneBecause: "it is the staff's record" },
};
