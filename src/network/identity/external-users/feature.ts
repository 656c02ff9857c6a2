import type { Feature } from '../../model/feature.ts';
import { externalUserCommands } from './commands.ts';
import { externalUserErrors } from './errors.ts';
import { externalUserEvents } from './events.ts';
import { externalUserPublicEvents } from './public-events.ts';
import { externalUsers } from './table.ts';

export const externalUsersFeature: Feature<'externalUsers'> = {
  events: externalUserEvents,
  publicEvents: externalUserPublicEvents,
  commands: [externalUserCommands],
  errors: externalUserErrors,
  tables: [externalUsers],
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: "only the product's server may read its own ids" },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    externalUsers: { events: typeof externalUserEvents; commands: [typeof externalUserCommands]; errors: typeof externalUserErrors };
  }
}
