import type { Feature } from '../../model/feature.ts';
import { domainBlockCommands } from './commands.ts';
import { domainBlockErrors } from './errors.ts';
import { domainBlockEvents } from './events.ts';
import { domainBlocks } from './table.ts';

export const domainBlocksFeature: Feature<'domainBlocks'> = {
  events: domainBlockEvents,
  commands: [domainBlockCommands],
  errors: domainBlockErrors,
  tables: [domainBlocks],
  resolvers: () => import('./resolvers.ts'),
  export: () => import('./export.ts'),
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    domainBlocks: { events: typeof domainBlockEvents; commands: [typeof domainBlockCommands]; errors: typeof domainBlockErrors };
  }
}
