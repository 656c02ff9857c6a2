import type { StateTableSql } from '../../../../projections/migrate-schema.ts';
import type { Feature } from '../../../model/feature.ts';
import type { RecoveryRule } from '../../../model/declarations/recovery.ts';
import { leaseWait } from '../../../model/declarations/state-table.ts';
import { purgeCommands } from './commands.ts';

const purgesTable: StateTableSql = {
  name: 'federation purges',
  schema: 'starling',
  sql: `
create table if not exists starling.federation_purges (
  domain text collate "C" primary key,
  -- Milliseconds since the epoch, as is finished_at.
  started_at bigint not null,
  finished_at bigint,
  accounts integer not null,
  purged_accounts integer not null default 0,
  -- Accounts are purged in the order of their ids.
  last_account uuid,
  leased_until timestamptz,
  expires_at timestamptz);`,
};

/** A purge that began after the recovery point is undone. One that was running starts again, because the log lacks what it did later. */
const restartIfRunning: RecoveryRule = (row, { time }) => {
  if (Number(row['started_at']) > time) return false;
  if (row['finished_at'] !== null && Number(row['finished_at']) <= time) return true;
  return { ...row, finished_at: null, purged_accounts: 0, last_account: null, leased_until: null, expires_at: null };
};

export const purgesFeature: Feature<'purges'> = {
  commands: [purgeCommands],
  state: {
    migrations: [purgesTable],
    tables: [
      {
        name: 'starling.federation_purges',
        description: 'progress of domain purges',
        notInLogBecause: 'the deletions themselves are in the log',
        backup: 'all',
        onRecovery: restartIfRunning,
        onAccountDeletion: 'keep',
        expiry: { timestamp: 'expires_at' },
        timers: { leased_until: leaseWait },
        onErasure: { skipBecause: 'it holds only domains and numbers' },
      },
    ],
  },
  jobs: () => import('./purge.ts'),
  runsIf: ({ federation }) => federation,
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it stores nothing about local users' },
};

declare module '../../../model/feature.ts' {
  interface FeatureTypes {
    purges: { commands: [typeof purgeCommands] };
  }
}
