import { clampPositions } from '../../model/declarations/recovery.ts';
import type { Feature } from '../../model/feature.ts';
import { channelReadTables } from './tables.ts';
import type { ChannelWatchers } from './watchers.ts';

const readMarker = {
  notInLogBecause: 'the log should not record when people read',
  backup: 'all',
  onRecovery: clampPositions('place'),
  expiry: 'never',
  onErasure: { skipBecause: 'it contains only ids and positions' },
  dependsOnPositions: true,
} as const;

/** The unread posts and the latest post of each channel that the viewer is a member of. */
export const channelActivityFeature: Feature = {
  state: {
    migrations: [channelReadTables],
    tables: [
      {
        ...readMarker,
        name: 'starling.channel_read_marks',
        description: 'read markers of channels',
        onAccountDeletion: { deleteBy: 'user_id' },
      },
      {
        ...readMarker,
        name: 'starling.channel_read_start',
        description: 'the position from which posts in channels can be unread',
        onAccountDeletion: 'keep',
      },
    ],
  },
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'read markers are only log positions' },
};

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly channelWatchers: ChannelWatchers;
  }
}
