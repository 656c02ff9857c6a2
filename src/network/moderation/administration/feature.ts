import type { Feature } from '../../model/feature.ts';
import { administrationErrors } from './errors.ts';

/** Staff actions outside of a case, most of them from the command line. */
export const administrationFeature: Feature<'administration'> = {
  errors: administrationErrors,
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: "it is the staff's record" },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    administration: { errors: typeof administrationErrors };
  }
}
