import type { Feature } from '../../../model/feature.ts';
import { domainCommands } from './commands.ts';
import { domainEvents } from './events.ts';
import { domainMeasures } from './table.ts';
import { domainErrors } from './errors.ts';
import { domainRulesSetting } from './rules.ts';

export const domainsFeature: Feature<'domains'> = {
  events: domainEvents,
  commands: [domainCommands],
  tables: [domainMeasures],
  errors: domainErrors,
  settings: [domainRulesSetting],
  jobs: () => import('./enforce.ts'),
  runsIf: ({ federation }) => federation,
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it stores nothing about local users' },
};

declare module '../../../model/feature.ts' {
  interface FeatureTypes {
    domains: { events: typeof domainEvents; commands: [typeof domainCommands]; errors: typeof domainErrors };
  }
}
