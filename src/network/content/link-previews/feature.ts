import type { Feature } from '../../model/feature.ts';
import { linkPreviewCommands } from './commands.ts';
import { linkPreviewEvents } from './events.ts';
import { clearFetches } from './fetches.ts';
import { deleteObsoleteJobs } from './queue.ts';
import { previewStateTables, previewVersions, removedPreviews } from './tables.ts';
import type { LinkPreviews } from './worker.ts';
import { linkPreviewsSetting } from './setting.ts';
import { retryWait } from '../../model/declarations/state-table.ts';
import { limits } from '../../../config/limits.ts';

export const linkPreviewsFeature: Feature<'linkPreviews'> = {
  events: linkPreviewEvents,
  commands: [linkPreviewCommands],
  tables: [previewVersions, removedPreviews],
  state: {
    migrations: [previewStateTables],
    tables: [
      {
        name: 'starling.preview_jobs',
        description: 'queued link previews',
        notInLogBecause: 'a rebuild must not fetch anything',
        backup: 'none',
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: { timestamp: 'expires_at' },
        timers: { due_at: retryWait },
        onErasure: { rewriteAfter: deleteObsoleteJobs },
        dependsOnPositions: true,
      },
      {
        name: 'starling.preview_fetches',
        description: 'the cache of linked pages',
        notInLogBecause: 'the data is short-lived',
        backup: 'none',
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: { timestamp: 'expires_at' },
        timers: { fetched_at: { waitMsMax: 0 }, cached_until: { waitMsMax: limits.previewCachedMs } },
        onErasure: { rewriteAfter: clearFetches },
      },
    ],
  },
  settings: [linkPreviewsSetting],
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'previews are excerpts from other websites, and the exported posts contain the links' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    linkPreviews: { events: typeof linkPreviewEvents; commands: [typeof linkPreviewCommands] };
  }
}

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly linkPreviews?: LinkPreviews;
  }
}
