import type { Feature } from '../../model/feature.ts';
import { moderationStateTables } from './state-tables.ts';
import type { AccountStatusWatchers } from './watchers.ts';
import { clampPositions } from '../../model/declarations/recovery.ts';

/** Lets users see and appeal moderation decisions about them. The API calls this `standing`. */
export const accountStatusFeature: Feature = {
  state: {
    migrations: [moderationStateTables],
    tables: [
      {
        name: 'starling.standing_marks',
        description: 'read markers of moderation notices',
        notInLogBecause: 'the log should not record when people read',
        backup: 'all',
        onRecovery: clampPositions('place'),
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: 'never',
        onErasure: { skipBecause: 'it contains only ids and positions' },
        dependsOnPositions: true,
      },
      {
        name: 'starling.passes',
        description: 'temporary access of suspended users to their account status',
        notInLogBecause: 'the data is short-lived',
        backup: 'none',
        onAccountDeletion: 'keep',
        expiry: { timestamp: 'until' },
        onErasure: { skipBecause: 'it contains only ids and hashes of random secrets' },
        dependsOnPositions: true,
      },
    ],
  },
  resolvers: () => import('./resolvers.ts'),
  export: () => import('./export.ts'),
};

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly accountStatusWatchers: AccountStatusWatchers;
  }
}
