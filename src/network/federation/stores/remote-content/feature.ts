import type { Feature } from '../../../model/feature.ts';

export const remoteContentFeature: Feature = {
  resolvers: () => import('./resolvers.ts'),
  state: {
    migrations: [
      {
        name: 'counts of remote users and posts',
        schema: 'starling',
        sql: `
create table if not exists starling.remote_counts (
  -- The post or the user.
  id uuid primary key,
  user_id uuid not null,
  other_likes integer,
  other_reposts integer,
  replies integer,
  other_followers integer,
  following integer,
  posts integer,
  expires_at timestamptz not null default now() + interval '90 days');
create index if not exists remote_counts_by_user on starling.remote_counts (user_id);
create index if not exists remote_counts_expiry on starling.remote_counts (expires_at);`,
      },
    ],
    tables: [
      {
        name: 'starling.remote_counts',
        description: 'the counts that other servers state for their users and posts',
        notInLogBecause: 'they change often, and can be fetched again',
        backup: 'none',
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: { timestamp: 'expires_at' },
        onErasure: { skipBecause: 'it contains only ids and numbers' },
      },
    ],
  },
  export: { noneBecause: 'it stores nothing about local users' },
};
