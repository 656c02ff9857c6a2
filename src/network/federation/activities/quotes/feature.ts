import type { StateTableSql } from '../../../../projections/migrate-schema.ts';
import type { Feature } from '../../../model/feature.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { keepRows } from '../../../model/declarations/recovery.ts';

const approvalsTable: StateTableSql = {
  name: 'quote approvals',
  schema: 'starling',
  sql: `create table if not exists starling.federation_quote_approvals (post_id uuid primary key, user_id uuid not null, uri text not null);
    create index if not exists federation_quote_approvals_by_uri on starling.federation_quote_approvals using hash (uri);`,
};

export const federatedQuotesFeature: Feature = {
  state: {
    migrations: [approvalsTable],
    tables: [
      {
        name: 'starling.federation_quote_approvals',
        description: "other servers' approvals of quotes",
        notInLogBecause: 'they matter only to other servers',
        backup: 'all',
        onRecovery: keepRows,
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: 'by-feature',
        onErasure: {
          rewriteAfter: (database) =>
            database.query({
              text: `delete from starling.federation_quote_approvals approval
                where not exists (select from ${live}.quotes where post_id = approval.post_id)
                  and not exists (select from ${live}.held_quotes where post_id = approval.post_id)
                  and not exists (select from ${live}.messages where id = approval.post_id)`,
            }),
        },
      },
    ],
  },
  export: { noneBecause: 'it stores only ids of the protocol' },
};
