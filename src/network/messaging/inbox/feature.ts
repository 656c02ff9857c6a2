import type { Feature } from '../../model/feature.ts';
import { refreshInbox } from './refresh.ts';
import { unreadScansTable } from './state-tables.ts';
import { inbox, inboxChanges } from './tables.ts';

/** Indexes each user's conversations, so that lists and counts do not read all of them. The use cases are in `direct-messages`. */
export const inboxFeature: Feature = {
  tables: [inbox, inboxChanges],
  afterBatch: [refreshInbox],
  state: {
    migrations: [unreadScansTable],
    tables: [
      {
        name: 'starling.unread_scans',
        description: 'a cache of unread conversations',
        notInLogBecause: 'it is computed from read markers',
        backup: 'none',
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: 'never',
        onErasure: { skipBecause: 'it contains only ids and positions' },
        dependsOnPositions: true,
      },
    ],
  },
  export: { noneBecause: 'it is derived from the messages, which are exported' },
};
