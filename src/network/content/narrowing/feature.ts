import type { Feature } from '../../model/feature.ts';
import { narrowingCommands } from './commands.ts';
import { narrowingEvents } from './events.ts';
import { narrowingPublicEvents } from './public-events.ts';
import { narrowDependentRows, narrowedPosts } from './table.ts';

export const narrowingFeature: Feature<'narrowing'> = {
  events: narrowingEvents,
  publicEvents: narrowingPublicEvents,
  commands: [narrowingCommands],
  tables: [narrowedPosts],
  afterBatch: [narrowDependentRows],
  export: { noneBecause: 'posts are exported with their current audience' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    narrowing: { events: typeof narrowingEvents; commands: [typeof narrowingCommands] };
  }
}
