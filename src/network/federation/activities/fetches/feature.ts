import { limits } from '../../../../config/limits.ts';
import type { Feature } from '../../../model/feature.ts';
import { leaseWait } from '../../../model/declarations/state-table.ts';

export const backfillFeature: Feature = {
  resolvers: () => import('./resolvers.ts'),
  state: {
    migrations: [
      {
        name: 'federation backfills',
        schema: 'starling',
        sql: `
create table if not exists starling.federation_backfills (
  kind text not null,
  -- The post or the user.
  subject uuid not null,
  -- Clients ask for the state by this id, which cannot be guessed.
  id uuid not null unique default gen_random_uuid(),
  user_id uuid not null,
  -- Only the task that names the current round may change the row.
  round integer not null default 0,
  plan json not null,
  found integer not null default 0,
  -- Null once it has finished.
  running_until timestamptz,
  fresh_until timestamptz not null,
  expires_at timestamptz not null,
  primary key (kind, subject));
create index if not exists federation_backfills_running on starling.federation_backfills (running_until) where running_until is not null;`,
      },
      {
        name: 'throttles of backfills',
        schema: 'starling',
        sql: 'create table if not exists starling.federation_throttles (host text collate "C" primary key, expires_at timestamptz not null)',
      },
    ],
    tables: [
      {
        name: 'starling.federation_backfills',
        description: 'the progress of fetching remote threads and profiles',
        notInLogBecause: 'the data is short-lived',
        backup: 'none',
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: { timestamp: 'expires_at' },
        timers: {
          running_until: { waitMsMax: limits.fetchRetryAfterMsMax + leaseWait.waitMsMax },
          fresh_until: { waitMsMax: 2 * 24 * 3_600_000 },
        },
        onErasure: 'rewrite',
      },
      {
        name: 'starling.federation_throttles',
        description: 'the servers whose rate limit backfills are waiting for',
        notInLogBecause: 'the data is short-lived',
        backup: 'none',
        onAccountDeletion: 'keep',
        expiry: { timestamp: 'expires_at' },
        timers: { expires_at: { waitMsMax: limits.fetchRetryAfterMsMax } },
        onErasure: { skipBecause: 'it stores only the names of servers' },
      },
    ],
  },
  export: { noneBecause: 'it stores nothing about local users' },
};
