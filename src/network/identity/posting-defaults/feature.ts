import type { Feature } from '../../model/feature.ts';
import { postingDefaultCommands } from './commands.ts';
import { postingDefaultEvents } from './events.ts';
import { legacyPostingDefaults } from './legacy-rows.ts';
import { postingDefaults } from './table.ts';

export const postingDefaultsFeature: Feature<'postingDefaults'> = {
  events: postingDefaultEvents,
  commands: [postingDefaultCommands],
  tables: [postingDefaults],
  legacyRows: [legacyPostingDefaults],
  export: { noneBecause: 'other networks cannot import these settings' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    postingDefaults: { events: typeof postingDefaultEvents; commands: [typeof postingDefaultCommands] };
  }
}
