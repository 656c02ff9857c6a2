import type { Feature } from '../../model/feature.ts';
import { privacyCommands } from './commands.ts';
import { privacyEvents } from './events.ts';
import { privacy } from './table.ts';

export const privacyFeature: Feature<'privacy'> = {
  events: privacyEvents,
  commands: [privacyCommands],
  tables: [privacy],
  resolvers: () => import('./resolvers.ts'),
  export: () => import('./export.ts'),
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    privacy: { events: typeof privacyEvents; commands: [typeof privacyCommands] };
  }
}
