import type { CommandClient } from '../../../actors/command-client.ts';
import type { Feature } from '../../model/feature.ts';
import { enrollmentsTable } from './enrollments.ts';
import { defaultChannelErrors } from './errors.ts';
import { defaultChannelEvents } from './events.ts';
import { defaultChannels } from './setting.ts';

export const defaultChannelsFeature: Feature<'defaultChannels'> = {
  events: defaultChannelEvents,
  errors: defaultChannelErrors,
  settings: [defaultChannels],
  state: {
    migrations: [enrollmentsTable],
    tables: [
      {
        name: 'starling.channel_enrollments',
        description: 'the progress of adding existing members to default channels',
        notInLogBecause: 'it must not resume after a restore, which forgets who had left the channel since the backup',
        backup: 'none',
        onAccountDeletion: { deleteBy: 'channel_id' },
        expiry: 'never',
        onErasure: { skipBecause: 'it holds only counts' },
        dependsOnPositions: true,
      },
    ],
  },
  jobs: () => import('./jobs.ts'),
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'the resulting memberships are exported with the channels' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    defaultChannels: { events: typeof defaultChannelEvents; errors: typeof defaultChannelErrors };
  }
}

declare module '../../model/jobs/job.ts' {
  interface JobServices {
    /** Its `sendAll` is throttled while the site is serving requests. */
    readonly backgroundCommands: CommandClient;
  }
}
