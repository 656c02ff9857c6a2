import type { Handle } from '../../../platform/handle.ts';
import type { Feature } from '../../model/feature.ts';

export const suggestionsFeature: Feature = {
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it is derived from other features' },
};

declare module '../../model/context.ts' {
  interface NetworkServices {
    /** The accounts that the operators recommend following. */
    readonly suggested?: readonly Handle[] | undefined;
  }
}
