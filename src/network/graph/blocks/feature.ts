import type { Feature } from '../../model/feature.ts';
import { blockCommands } from './commands.ts';
import { blockErrors } from './errors.ts';
import { blockEvents } from './events.ts';
import { blockPublicEvents } from './public-events.ts';
import { blocks, mutes, muteEnds } from './tables.ts';

export const blocksFeature: Feature<'blocks'> = {
  events: blockEvents,
  publicEvents: blockPublicEvents,
  commands: [blockCommands],
  errors: blockErrors,
  tables: [blocks, mutes, muteEnds],
  resolvers: () => import('./resolvers.ts'),
  export: () => import('./export.ts'),
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    blocks: { events: typeof blockEvents; commands: [typeof blockCommands]; errors: typeof blockErrors };
  }
}
