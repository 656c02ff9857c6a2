import type { Feature } from '../../model/feature.ts';
import { pollPatterns, postPatterns } from './pattern-tables.ts';
import { postUpdates } from './post-updates.ts';
import { markedGroupColumn, readMarkersTable, type ReadMarkers, singleMarksTable } from './read-markers.ts';
import { notifications } from './table.ts';
import { acceptedSenders } from './accepted-senders.ts';
import { candidateFunctions } from './candidates-sql.ts';
import { notificationCommands } from './commands.ts';
import { notificationEvents } from './events.ts';
import { clampPositions } from '../../model/declarations/recovery.ts';
import { recordNotifications } from './of-records.ts';
import { channelNotifications } from './of-channels/table.ts';
import type { ReadWatchers } from './read-watchers.ts';
import type { NotificationWatchers } from './groups/watchers.ts';
import { approvals } from './approvals.ts';

export const notificationsFeature: Feature<'notifications'> = {
  events: notificationEvents,
  commands: [notificationCommands],
  tables: [postPatterns, pollPatterns, postUpdates, notifications, recordNotifications, channelNotifications, approvals, acceptedSenders],
  functions: candidateFunctions,
  state: {
    migrations: [readMarkersTable, singleMarksTable, markedGroupColumn],
    tables: [
      {
        name: 'starling.read_marks',
        description: 'read markers of notifications',
        notInLogBecause: 'the log should not record when people read',
        backup: 'all',
        onRecovery: clampPositions('place'),
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: 'never',
        onErasure: { skipBecause: 'it contains only ids and positions' },
        dependsOnPositions: true,
      },
      {
        name: 'starling.read_notifications',
        description: 'notifications that were marked as read one by one',
        notInLogBecause: 'the log should not record when people read',
        backup: 'all',
        onRecovery: (row, { place }) => Number(row['place']) <= place,
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: 'never',
        onErasure: { skipBecause: 'it contains only ids and positions' },
        dependsOnPositions: true,
      },
    ],
  },
  resolvers: () => import('./resolvers.ts'),
  export: () => import('./export.ts'),
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    notifications: { events: typeof notificationEvents; commands: [typeof notificationCommands] };
  }
}

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly readMarkers: ReadMarkers;
    readonly readWatchers: ReadWatchers;
    readonly notificationWatchers: NotificationWatchers;
  }
}
