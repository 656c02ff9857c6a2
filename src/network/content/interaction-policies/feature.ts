import type { Feature } from '../../model/feature.ts';
import { interactionCommands } from './commands.ts';
import { interactionErrors } from './errors.ts';
import { interactionEvents } from './events.ts';
import { interactionApprovals, interactionRules } from './tables.ts';

export const interactionPoliciesFeature: Feature<'interactionPolicies'> = {
  events: interactionEvents,
  commands: [interactionCommands],
  errors: interactionErrors,
  tables: [interactionRules, interactionApprovals],
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it stores only the decisions of remote users' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    interactionPolicies: { events: typeof interactionEvents; commands: [typeof interactionCommands]; errors: typeof interactionErrors };
  }
}
