import type { UserId } from '../../events/ids.ts';
import type { DataJson } from '../../network/model/values/data.ts';
import { live } from '../../network/model/sql/live-schema.ts';
import type { Image } from '../../network/model/values/image.ts';
import { mentionedKeys } from '../../network/content/posts/details.ts';
import { keepingNames, localNamesIn, toResolvedNames } from '../../network/model/values/names-in-text.ts';
import type { ResolvedName } from '../../network/model/values/resolved-names.ts';
import type { NamedContext } from '../people/names.ts';
import type { PostsArchive } from '../posts-file.ts';
import type { ItemImporter } from './item-importer.ts';

interface StoredPost {
  readonly author: UserId;
  readonly text: string;
  readonly resolvedNames: readonly ResolvedName[] | null;
  readonly warning: string | null;
  readonly sensitive: boolean;
  readonly visibility: 'followers' | 'unlisted' | null;
  readonly media: Image[] | null;
  readonly data: DataJson | null;
  readonly edits: number;
  readonly changedAt: number;
}

const select = `select author_id as author, text, content_warning as warning, sensitive, media::json, data,
    resolved_names::json as "resolvedNames",
    case when closed then 'followers' when unlisted then 'unlisted' end as visibility,
    coalesce(edit_count, 0)::int as edits, coalesce(edited_at, case when history then 0 else created_at end)::float8 as "changedAt"
  from ${live}.posts where id = $1`;

/** Updates previously imported posts whose archived version is newer, and corrects those that an earlier release misread. */
export async function importEdits({ posts }: PostsArchive, importer: ItemImporter, context: NamedContext): Promise<void> {
  for (const { id, url, time, editedAt = 0 } of posts)
    if (editedAt > time!) importer.skipItem('histories of edited posts, since the archive has only the last version', url ?? id);
  const edited = posts.flatMap((post) => {
    // It truncated long tweets, and read some archives as tables, whose mentions refer to local users.
    const wasMisread = post.isLongTweet ?? post.tableKey !== undefined;
    return post.existingId && (post.editedAt ?? wasMisread) ? { ...post, wasMisread } : [];
  });
  if (edited.length === 0) return;
  const database = await context.readModels?.();
  if (database === undefined) return;
  for (const {
    id,
    url,
    existingId,
    text,
    time,
    editedAt = time!,
    wasMisread,
    details: { contentWarning, language, sensitive } = {},
  } of edited) {
    const postId = existingId!;
    const [stored] = await database.query<StoredPost>({ text: select, values: [postId] });
    if (stored === undefined || (stored.text === text && stored.warning === (contentWarning ?? null))) continue;
    if (editedAt <= stored.changedAt && !(wasMisread && stored.edits === 0)) {
      importer.skipItem('edits from before the post was imported or last edited here', url ?? id);
      continue;
    }
    await context.names.load(localNamesIn(text));
    const details = {
      ...toResolvedNames(text, keepingNames(stored, context.names.findKey)),
      ...(contentWarning && { contentWarning }),
      ...((sensitive || stored.sensitive) && { sensitive: true as const }),
      ...(language && { language }),
      ...(stored.visibility && { visibility: stored.visibility }),
      ...(stored.media && { media: stored.media }),
      ...(stored.data && { data: stored.data }),
    };
    const asked = String(editedAt);
    const edit = { postId, number: stored.edits + 1, text, details, formerHandles: mentionedKeys(stored) };
    await importer.send(
      'edit',
      stored.author,
      `${postId}:${asked}`,
      { type: 'EditPost', ...edit, asked, changesNothing: false, history: { editedAt } },
      url ?? id,
    );
  }
}
