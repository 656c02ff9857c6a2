import { clampPositions, type RecoveryRule } from '../../model/declarations/recovery.ts';
import type { Feature } from '../../model/feature.ts';
import { channelReadTables, repliedThreads, replyReadStartTable, threadReadTable } from './tables.ts';
import type { ChannelWatchers } from './watchers.ts';

const readMarker = {
  notInLogBecause: 'the log should not record when people read',
  backup: 'all',
  onRecovery: clampPositions('place'),
  expiry: 'never',
  onErasure: { skipBecause: 'it contains only ids and positions' },
  dependsOnPositions: true,
} as const;

const clampThreadMarker: RecoveryRule = (row, { place }) => ({
  ...row,
  place: Math.min(Number(row['place']), place),
  singles: (row['singles'] as readonly number[]).filter((single) => single <= place),
});

/** What is unread in the viewer's channels and followed threads, and the latest post of each channel. */
export const channelActivityFeature: Feature = {
  tables: [repliedThreads],
  state: {
    migrations: [channelReadTables, threadReadTable, replyReadStartTable],
    tables: [
      {
        ...readMarker,
        name: 'starling.channel_read_marks',
        description: 'read markers of channels',
        onAccountDeletion: { deleteBy: 'user_id' },
      },
      {
        ...readMarker,
        name: 'starling.thread_read_marks',
        description: 'read markers of threads',
        onRecovery: clampThreadMarker,
        onAccountDeletion: { deleteBy: 'user_id' },
      },
      {
        ...readMarker,
        name: 'starling.channel_read_start',
        description: 'the position from which posts in channels can be unread',
        onAccountDeletion: 'keep',
      },
      {
        ...readMarker,
        name: 'starling.reply_read_start',
        description: 'the position from which replies can be unread',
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
