import type { Feature } from '../../model/feature.ts';
import { channelLinkCommands } from './commands.ts';
import { channelLinkErrors } from './errors.ts';
import { channelLinkEvents } from './events.ts';
import { channelLinkTables } from './tables.ts';

export const channelLinksFeature: Feature<'channelLinks'> = {
  events: channelLinkEvents,
  commands: [channelLinkCommands],
  errors: channelLinkErrors,
  tables: channelLinkTables,
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'a link is a secret of its channel' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    channelLinks: { events: typeof channelLinkEvents; commands: [typeof channelLinkCommands]; errors: typeof channelLinkErrors };
  }
}
