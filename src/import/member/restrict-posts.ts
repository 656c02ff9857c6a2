import { userIdOf } from '../../events/ids.ts';
import { live } from '../../network/model/live-schema.ts';
import { addCount, type ImportReport } from '../../network/reporting/import/importer.ts';
import type { Queryable } from '../../projections/postgres/database.ts';
import type { ArchivePost, PostsArchive } from '../posts-file.ts';
import type { ReaderJob } from './protocol.ts';

const batchSize = 1_000;

/** Removes future dates, and the posts that were exported from this very account. Adds the removed posts to `skipped`. */
export async function restrictPosts(
  archive: PostsArchive,
  job: ReaderJob,
  database: Queryable,
  now: number,
  skipped: ImportReport['skipped'],
): Promise<PostsArchive> {
  const isOwnExport = archive.accounts.some(({ server, formerName }) => server === job.host && formerName === job.handle);
  const importedTimes = isOwnExport ? await findImportedTimes(archive.posts, job, database) : undefined;
  const [posts, omitted]: [ArchivePost[], ArchivePost[]] = [[], [...archive.omitted]];
  for (const post of archive.posts) {
    const time = post.time!;
    // A post from before the account existed was either imported, or written on an earlier site with the same address.
    const isKnown = importedTimes && (time >= job.joinedAt || importedTimes.has(time));
    if (isKnown || time > now) {
      addCount(skipped, isKnown ? 'existing' : 'invalid');
      omitted.push(post);
    } else posts.push(withPastDates(post, now));
  }
  return { ...archive, posts, omitted };
}

/** Polls are closed, because nobody can verify the totals that new votes would be added to. */
function withPastDates(post: ArchivePost, now: number): ArchivePost {
  const { editedAt, details, time = 0 } = post;
  return {
    ...post,
    ...(editedAt && { editedAt: Math.min(editedAt, now) }),
    ...(details?.poll && {
      details: { ...details, poll: { ...details.poll, endsAt: details.poll.endsAt > now ? time : Math.max(time, details.poll.endsAt) } },
    }),
  };
}

async function findImportedTimes(
  posts: readonly ArchivePost[],
  { handle, namespace }: ReaderJob,
  database: Queryable,
): Promise<Set<number>> {
  const text = `select distinct created_at::float8 as time from ${live}.posts
    where author_id = $1 and history and created_at = any(string_to_array($2, ',')::bigint[])`;
  const found = new Set<number>();
  for (let from = 0; from < posts.length; from += batchSize) {
    const times = posts.slice(from, from + batchSize).map(({ time }) => time);
    for (const { time } of await database.query<{ time: number }>({ text, values: [userIdOf(handle, namespace), times.join()] }))
      found.add(time);
  }
  return found;
}
