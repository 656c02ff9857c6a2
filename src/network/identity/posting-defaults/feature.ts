import type { Feature } from '../../model/feature.ts';
import { postingDefaultCommands } from './commands.ts';
import { postingDefaultEvents } from './events.ts';
import { unrecordedPostingDefaults } from './unrecorded-rows.ts';
import { postingDefaults } from './table.ts';

export const postingDefaultsFeature: Feature<'postingDefaults'> = {
  events: postingDefaultEvents,
  commands: [postingDefaultCommands],
  tables: [postingDefaults],
  unrecordedRows: [unrecordedPostingDefaults],
  export: { noneBecause: 'other networks cannot import these settings' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    postingDefaults: { events: typeof postingDefaultEvents; commands: [typeof postingDefaultCommands] };
  }
}
