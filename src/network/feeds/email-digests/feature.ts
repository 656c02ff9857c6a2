import type { Feature } from '../../model/feature.ts';
import { digestCommands } from './commands.ts';
import { digestEvents } from './events.ts';
import { digestMarksTable, digestSubscribers, digestTables } from './tables.ts';
import { retryWait } from '../../model/declarations/state-table.ts';

/** Optional email about missed mentions, direct messages and posts in channels. */
export const emailDigestsFeature: Feature<'emailDigests'> = {
  events: digestEvents,
  commands: [digestCommands],
  tables: [digestSubscribers],
  state: {
    migrations: [digestTables, digestMarksTable],
    tables: [
      {
        name: 'starling.digests',
        description: 'queued email digests',
        notInLogBecause: 'a rebuild must not send anything twice',
        backup: 'none',
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: { timestamp: 'expires_at' },
        timers: { due_at: retryWait },
        onErasure: 'rewrite',
        dependsOnPositions: true,
      },
      {
        name: 'starling.digest_marks',
        description: 'the position up to which posts in channels were emailed',
        notInLogBecause: 'it only keeps an email from repeating the previous one',
        backup: 'none',
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: 'never',
        onErasure: { skipBecause: 'it contains only ids and positions' },
        dependsOnPositions: true,
      },
    ],
  },
  consumers: [
    {
      name: 'email digests',
      checkpoints: 'starling.digest_checkpoints',
      afterLostCheckpoint: 'start-at-end',
      afterLostCommits: (db, firstLost) =>
        db.query({
          text: 'with marks as (delete from starling.digest_marks where place >= $1) delete from starling.digests where first_place >= $1',
          values: [firstLost],
        }),
      steps: () => import('./collect.ts'),
    },
  ],
  jobs: () => import('./jobs.ts'),
  runsIf: ({ mail, publicUrl }) => mail !== undefined && publicUrl !== undefined,
  resolvers: () => import('./resolvers.ts'),
  export: () => import('./export.ts'),
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    emailDigests: { events: typeof digestEvents; commands: [typeof digestCommands] };
  }
}
