import type { Feature } from '../../model/feature.ts';
import { digestCommands } from './commands.ts';
import { digestEvents } from './events.ts';
import { digestSubscribers, digestTables } from './tables.ts';
import { retryWait } from '../../model/declarations/state-table.ts';

/** Optional email about missed mentions and direct messages. */
export const emailDigestsFeature: Feature<'emailDigests'> = {
  events: digestEvents,
  commands: [digestCommands],
  tables: [digestSubscribers],
  state: {
    migrations: [digestTables],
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
    ],
  },
  consumers: [
    {
      name: 'email digests',
      checkpoints: 'starling.digest_checkpoints',
      afterLostCheckpoint: 'start-at-end',
      afterLostCommits: (db, firstLost) => db.query({ text: 'delete from starling.digests where first_place >= $1', values: [firstLost] }),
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
