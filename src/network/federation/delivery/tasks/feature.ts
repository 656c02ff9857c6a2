import type { StateTableSql } from '../../../../projections/migrate-schema.ts';
import type { Feature } from '../../../model/feature.ts';
import { limits } from '../../../../config/limits.ts';

const tasksTable: StateTableSql = {
  name: 'federation tasks',
  schema: 'starling',
  sql: `
create table if not exists starling.federation_tasks (
  -- A hash of the name and the input, so that a task waits only once.
  id text collate "C" primary key,
  name text not null,
  input json not null,
  host text not null,
  user_id uuid,
  attempts integer not null default 0,
  due_at timestamptz not null,
  expires_at timestamptz not null);
create index if not exists federation_tasks_due on starling.federation_tasks (due_at);
create index if not exists federation_tasks_by_host on starling.federation_tasks (host);`,
};

const payerColumn: StateTableSql = {
  name: 'payers of federation tasks',
  schema: 'starling',
  // The host to whose budget the task's fetches are charged, if any.
  sql: 'alter table starling.federation_tasks add column if not exists payer text',
};

export const federationTasksFeature: Feature = {
  state: {
    migrations: [tasksTable, payerColumn],
    tables: [
      {
        name: 'starling.federation_tasks',
        description: 'pending fetches from other servers',
        notInLogBecause: 'the data is short-lived',
        backup: 'none',
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: { timestamp: 'expires_at' },
        timers: { due_at: { waitMsMax: limits.federationRetryMs } },
        onErasure: 'rewrite',
      },
    ],
  },
  export: { noneBecause: 'the data is short-lived' },
};
