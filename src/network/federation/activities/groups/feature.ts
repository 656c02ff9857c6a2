import type { StateTableSql } from '../../../../projections/migrate-schema.ts';
import type { Feature } from '../../../model/feature.ts';
import { keepRows } from '../../../model/declarations/recovery.ts';
import { live } from '../../../model/sql/live-schema.ts';

const postGroupsTable: StateTableSql = {
  name: 'groups of remote posts',
  schema: 'starling',
  sql: 'create table if not exists starling.federation_post_groups (post_id uuid primary key, user_id uuid not null, uri text not null);',
};

export const federatedGroupsFeature: Feature = {
  state: {
    migrations: [postGroupsTable],
    tables: [
      {
        name: 'starling.federation_post_groups',
        description: 'the groups to which remote posts were sent',
        notInLogBecause: 'they are fetched again when a member opens the thread',
        backup: 'all',
        onRecovery: keepRows,
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: 'by-feature',
        onErasure: {
          rewriteAfter: (database) =>
            database.query({
              text: `delete from starling.federation_post_groups where not exists (select from ${live}.posts where id = post_id)`,
            }),
        },
      },
    ],
  },
  export: { noneBecause: 'it stores nothing about local users' },
};
