import type { Feature } from '../../../model/feature.ts';
import { remoteActorCommands } from './commands.ts';
import { remoteActorEvents } from './events.ts';
import { remoteActors } from './table.ts';

export const remoteActorsFeature: Feature<'remoteActors'> = {
  events: remoteActorEvents,
  commands: [remoteActorCommands],
  tables: [remoteActors],
  export: { noneBecause: 'it stores nothing about local users' },
};

declare module '../../../model/feature.ts' {
  interface FeatureTypes {
    remoteActors: { events: typeof remoteActorEvents; commands: [typeof remoteActorCommands] };
  }
}
