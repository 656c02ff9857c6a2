import { clockSkewMsMax, undatedPostTime } from '../values/post-id.ts';

/** `idTimestamp` in SQL. */
export const idTimestampSql = (id: string): string => `('x' || left(replace(${id}::text, '-', ''), 12))::bit(48)::bigint`;

const idTime = idTimestampSql('posts.id');

/** `writtenAt` for the row `posts`. Its column `created_at` is the time of arrival for a remote post, and for most migrated ones. */
export const writtenAtSql = `coalesce(substring(posts.remote, '"publishedAt":(-?[0-9]+)')::bigint, case
  when posts.migrated_id is not null then least(${idTime}, posts.created_at)
  when posts.created_at - ${idTime} < ${clockSkewMsMax} or ${idTime} = ${undatedPostTime} then posts.created_at else ${idTime} end)`;
