import type { Feature } from '../../model/feature.ts';
import { pushReminderColumn, webPushTables } from './tables.ts';
import type { WebPush } from './web-push.ts';
import { keepRows } from '../../model/declarations/recovery.ts';
import { retryWait } from '../../model/declarations/state-table.ts';

export const webPushFeature: Feature = {
  state: {
    migrations: [webPushTables, pushReminderColumn],
    tables: [
      {
        name: 'starling.push_keys',
        description: 'Web Push keys',
        notInLogBecause: 'they are secret, and only the current subscriptions need them',
        backup: 'all',
        onRecovery: keepRows,
        onAccountDeletion: 'keep',
        expiry: 'never',
        onErasure: { skipBecause: 'it stores nothing about users' },
      },
      {
        name: 'starling.push_subscriptions',
        description: 'Web Push subscriptions',
        notInLogBecause: 'each belongs to a session',
        backup: { where: `subscription ? 'app'`, description: 'only those of apps; browsers renew theirs' },
        onRecovery: keepRows,
        onAccountDeletion: 'by-feature',
        parent: { table: 'starling.sessions', key: 'token_hash', by: 'token_hash' },
        expiry: 'by-feature',
        onErasure: 'rewrite',
        dependsOnPositions: true,
      },
      {
        name: 'starling.pushes',
        description: 'queued Web Push notifications',
        notInLogBecause: 'a rebuild must not send anything twice',
        backup: 'none',
        onAccountDeletion: 'by-feature',
        parent: { table: 'starling.push_subscriptions', key: 'token_hash', by: 'token_hash' },
        expiry: 'by-feature',
        timers: { due_at: retryWait },
        onErasure: 'rewrite',
        dependsOnPositions: true,
      },
    ],
  },
  consumers: [
    {
      name: 'Web Push notifications',
      checkpoints: 'starling.push_checkpoints',
      afterLostCheckpoint: 'start-at-end',
      afterLostCommits: (db, firstLost) => db.query({ text: 'delete from starling.pushes where place >= $1', values: [firstLost] }),
      steps: () => import('./collect.ts'),
    },
  ],
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it stores credentials' },
};

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly webPush: WebPush;
  }
}
