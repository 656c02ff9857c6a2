import type { Feature } from '../../model/feature.ts';
import { followRequestCommands } from './commands.ts';
import { followRequestEvents } from './events.ts';
import { followRequestPublicEvents } from './public-events.ts';
import { followRequestTables } from './tables.ts';
import { followTransitions } from './transitions.ts';

export const followRequestsFeature: Feature<'followRequests'> = {
  events: followRequestEvents,
  publicEvents: followRequestPublicEvents,
  commands: [followRequestCommands],
  tables: followRequestTables,
  afterBatch: [followTransitions],
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'actor.json says whether the account is private, and approved requests are follows' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    followRequests: { events: typeof followRequestEvents; commands: [typeof followRequestCommands] };
  }
}
