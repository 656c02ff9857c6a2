import { addCount, type ImportReport } from '../../network/integration/import/importer.ts';
import type { ArchivePost, PostsArchive } from '../posts-file.ts';
import type { ReaderInput } from './protocol.ts';

/** Removes future dates, and the posts that this very account has written here. Adds the removed posts to `skipped`. */
export function restrictPosts(archive: PostsArchive, input: ReaderInput, now: number, skipped: ImportReport['skipped']): PostsArchive {
  const isOwnExport = archive.accounts.some(({ server, formerName }) => server === input.host && formerName === input.handle);
  const [posts, omitted]: [ArchivePost[], ArchivePost[]] = [[], [...archive.omitted]];
  for (const post of archive.posts) {
    const time = post.time!;
    // A post from before the account existed was either imported, or written on an earlier site with the same address. `withOwnPosts`
    // tells them apart.
    const isKnown = isOwnExport && time >= input.joinedAt;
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
