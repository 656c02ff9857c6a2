import type { Feature } from '../../model/feature.ts';
import { channelEvents } from './events.ts';
import { channelPublicEvents } from './public-events.ts';
import { channelCommands, channelPostCommands } from './commands.ts';
import { channelRoleCommands } from './role-commands.ts';
import { ownershipCommands } from './ownership/commands.ts';
import { channelErrors } from './errors.ts';
import { channelTables } from './tables.ts';
import { channelCreators } from './setting.ts';

export const channelsFeature: Feature<'channels'> = {
  events: channelEvents,
  publicEvents: channelPublicEvents,
  commands: [channelCommands, ownershipCommands, channelRoleCommands, channelPostCommands],
  errors: channelErrors,
  tables: channelTables,
  settings: [channelCreators],
  resolvers: () => import('./resolvers.ts'),
  export: () => import('./export.ts'),
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    channels: {
      events: typeof channelEvents;
      commands: [typeof channelCommands, typeof ownershipCommands, typeof channelRoleCommands, typeof channelPostCommands];
      errors: typeof channelErrors;
    };
  }
}
