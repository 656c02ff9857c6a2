import type { Feature } from '../../model/feature.ts';
import { lockCommands } from './commands.ts';
import { lockEvents } from './events.ts';
import { lockTables } from './tables.ts';
import { movingOfFollows } from './transitions.ts';

export const followRequestsFeature: Feature<'followRequests'> = {
  events: lockEvents,
  commands: [lockCommands],
  tables: lockTables,
  afterBatch: [movingOfFollows],
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'actor.json says whether the account is private, and approved requests are follows' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    followRequests: { events: typeof lockEvents; commands: [typeof lockCommands] };
  }
}
