import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { QueueDefinition } from '../../instance/delivery/queue.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { isInactive } from '../../visibility/accounts-sql.ts';

/** The link itself is read from the post, so a link that the author has removed is never fetched. */
export interface PreviewJob {
  readonly userId: UserId;
  readonly postId: PostId;
  readonly place: string;
  readonly host: string;
  readonly site: string;
}

export interface WaitingPost {
  readonly text: string;
  readonly version: number;
  readonly isRestricted: boolean;
}

export const previewQueue: QueueDefinition = {
  name: 'link-previews',
  table: 'starling.preview_jobs',
  columns: 'job.user_id as "userId", job.post_id as "postId", job.place, job.host, job.site',
  deliverable: 'job.expires_at > now()',
  destination: 'job.host',
  lane: 'job.host',
  orderBy: 'job.due_at',
  backoffMsMax: 60_000,
};

/** Does nothing if the user has too many jobs. */
export async function enqueue(db: Queryable, { userId, postId, place, host, site }: PreviewJob): Promise<void> {
  await db.query({
    name: 'enqueue-preview',
    text: `insert into starling.preview_jobs (user_id, post_id, place, host, site, expires_at)
      select $1, $2, $3, $4, $5, now() + interval '${limits.previewQueuedMs} ms'
      where (select count(*) from starling.preview_jobs where user_id = $1 and expires_at > now()) < ${limits.previewsQueuedPerUserMax}`,
    values: [userId, postId, place, host, site],
  });
}

export async function hasJobs(db: Queryable): Promise<boolean> {
  return (
    (await db.query({ name: 'has-preview-jobs', text: 'select from starling.preview_jobs where expires_at > now() limit 1' })).length > 0
  );
}

/** Returns undefined if the post no longer needs this job. A later edit has a job of its own. */
export async function findWaitingPost(
  db: Queryable,
  { postId, place }: Pick<PreviewJob, 'postId' | 'place'>,
): Promise<WaitingPost | undefined> {
  const [post] = await db.query<WaitingPost>({
    name: 'post-without-preview',
    text: `select text, coalesce(edit_count, 0) as version, closed as "isRestricted" from ${live}.posts
      where id = $1 and link_preview is null and media is null and not ${isInactive('posts.author_id')}
        and not exists (select from ${live}.removed_previews removed where (removed.author_id, post_id) = (posts.author_id, $1))
        and not exists (select from ${live}.post_edits where post_id = $1 and place > $2)`,
    values: [postId, place],
  });
  return post;
}

export async function deleteObsoleteJobs(db: Queryable): Promise<void> {
  await db.query({
    text: `delete from starling.preview_jobs job where place <= (select place from starling.checkpoints where projection = '${live}')
    and not exists (select from ${live}.posts where id = job.post_id)`,
  });
}
