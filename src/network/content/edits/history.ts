import type { Context } from '../../model/context.ts';
import { live } from '../../model/sql/live-schema.ts';
import { writtenAt, type PostRow } from '../../model/rows/post-row.ts';
import { readVersions, sinceCorrection, withPolls, type Version } from './versions.ts';
import { isInBaseAudience } from '../../visibility/sql.ts';

/** Returns up to `count` of the versions that the viewer may read, newest first. The viewer must be allowed to see the post. */
export async function readHistory(post: PostRow, count: number, context: Context): Promise<Version[]> {
  if (post.edited?.at == null) return [];
  if (post.edited.count === 0) return count > 0 ? [importedVersion(post, post.edited.at)] : [];
  const readable = Math.min(count, await countReadableVersions(post, context));
  // A version's poll may come from any earlier one.
  const versions = withPolls(await readVersions(context.services, post.id, post.poll ? null : readable)).slice(0, readable);
  return sinceCorrection(versions, writtenAt(post));
}

/** If a post was edited before it was imported, only its last version is known. */
function importedVersion({ text, contentWarning, sensitive, language, poll, data, media = [] }: PostRow, createdAt: number): Version {
  return {
    text,
    createdAt,
    media,
    ...(poll && { poll }),
    ...(data && { data }),
    ...(contentWarning && { contentWarning }),
    ...(sensitive && { sensitive }),
    ...(language && { language }),
  };
}

/** Someone who can see a followers-only post only because it mentions them may read it from the version that added the mention. */
async function countReadableVersions(post: PostRow, { services, viewerId }: Context): Promise<number> {
  if (!post.restrictedTo) return Infinity;
  const [found] = await services.database.query<{ readsAll: boolean | null; sinceMention: number }>({
    name: 'readable versions',
    text: `select ${isInBaseAudience('$2', 'posts')} or mentions.place = posts.place as "readsAll",
        (select count(*)::int from ${live}.post_edits where post_id = $1 and post_edits.place >= mentions.place) as "sinceMention"
      from ${live}.posts left join ${live}.mentions on post_id = $1 and user_key = (select user_key from ${live}.users where id = $2)
      where posts.id = $1`,
    values: [post.id, viewerId],
  });
  return found?.readsAll ? Infinity : (found?.sinceMention ?? 0);
}
