import type { Feature } from '../../model/feature.ts';

export const remoteCommunityPostsFeature: Feature = {
  state: {
    migrations: [
      {
        name: 'posts of remote groups',
        schema: 'starling',
        sql: `
create table if not exists starling.group_posts (
  group_id uuid not null,
  post_id uuid not null,
  -- As in the table of posts.
  created_at bigint not null,
  -- The index among the group's featured posts.
  pin integer,
  expires_at timestamptz not null default now() + interval '90 days',
  primary key (group_id, post_id));
create index if not exists group_posts_by_date on starling.group_posts (group_id, created_at);
create index if not exists group_posts_pinned on starling.group_posts (group_id) where pin is not null;`,
      },
    ],
    tables: [
      {
        name: 'starling.group_posts',
        description: 'the earlier and featured posts that remote groups list',
        notInLogBecause: 'they can be fetched again',
        backup: 'none',
        onAccountDeletion: { deleteBy: 'group_id' },
        expiry: { timestamp: 'expires_at' },
        onErasure: { skipBecause: 'it contains only ids' },
      },
    ],
  },
  export: { noneBecause: 'it stores nothing about local users' },
};
