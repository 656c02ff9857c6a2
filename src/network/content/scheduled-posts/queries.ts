import type { UserId } from '../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostId } from '../../model/values/post-id.ts';
import type { UserErrorCode } from '../../model/user-errors.ts';
import type { PostDetails } from '../posts/details.ts';
import type { ScheduleId } from './schedule-id.ts';

export interface ScheduledPost {
  readonly id: ScheduleId;
  readonly authorId: UserId;
  readonly revision: number;
  /** The packed position of this revision. */
  readonly place: string;
  /** Milliseconds since the epoch. */
  readonly scheduledAt: number;
  readonly text: string;
  readonly parentId: PostId | null;
  /** The post is followers-only if its author has made their account private since this revision. */
  readonly details: PostDetails;
  /** Whether the latest revision was saved with a server key. */
  readonly withServerKey: boolean;
  readonly failure: UserErrorCode | null;
  /** The reason that `beforePost` gave for the failure. */
  readonly ruleMessage: string | null;
}

/** A scheduled post as its author submitted it. */
export type SubmittedPost = Omit<ScheduledPost, 'revision' | 'place' | 'authorId' | 'withServerKey' | 'ruleMessage'>;

const details = `case when exists (select from ${live}.locks where user_id = author_id and ended is null and locks.place > scheduled_posts.place)
  then (details::jsonb - 'quotePolicy' || '{"visibility": "followers"}')::json else details::json end as details`;

const select = `select id, author_id as "authorId", revision, place, scheduled_at::float8 as "scheduledAt", text, parent_id as "parentId",
  ${details}, with_server_key as "withServerKey", failure, rule_message as "ruleMessage" from ${live}.scheduled_posts`;

export function selectByAuthor(db: Queryable, author: UserId): Promise<readonly ScheduledPost[]> {
  return db.query<ScheduledPost>({ text: `${select} where author_id = $1 order by scheduled_at, id`, values: [author] });
}

export async function selectById(db: Queryable, author: UserId, id: ScheduleId): Promise<ScheduledPost | undefined> {
  return (await db.query<ScheduledPost>({ text: `${select} where author_id = $1 and id = $2`, values: [author, id] }))[0];
}

/** Returns the next posts to publish up to the time `until`, earliest first. */
export function selectUpcoming(db: Queryable, until: number, exceptAuthors: readonly UserId[]): Promise<readonly ScheduledPost[]> {
  return db.query<ScheduledPost>({
    text: `${select} where failure is null and scheduled_at <= $1 and author_id <> all($2::uuid[]) order by scheduled_at, id limit 100`,
    values: [Math.floor(until), plainArray(exceptAuthors)],
  });
}
