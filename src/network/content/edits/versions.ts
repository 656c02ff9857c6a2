import { live } from '../../model/sql/live-schema.ts';
import { postTime, type PostId } from '../../model/values/post-id.ts';
import type { PostDetails } from '../posts/details.ts';
import type { Attachment } from '../../instance/media/urls.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { editedElsewhereAt } from '../posts/history.ts';
import { readEventAt, type EvidenceServices } from '../../model/read-event.ts';

// Earlier versions of a post exist only in the log. Nothing is stored twice, and erasure removes them along with the post.

export interface Version extends PostDetails {
  readonly text: string;
  readonly createdAt: number;
  readonly isCorrection?: true;
}

/** Returns a post's versions, newest first, even if the post was deleted. Empty if it was never edited. */
export async function readVersions(
  sources: EvidenceServices,
  post: PostId,
  count: number | null = null,
  before: string | null = null,
): Promise<Version[]> {
  const edits = `select place from ${live}.post_edits where post_id = $1 and (place < $3) is not false`;
  const found = await sources.database.query<{ place: string }>({
    name: 'versions',
    text: `${edits} union all select place from ${live}.entries where post_id = $1 and not reposted and exists (${edits})
      order by place desc limit $2`,
    values: [post, count, before],
  });
  return (await Promise.all(found.map(({ place }) => readVersionAt(sources, place)))).filter((version) => version !== undefined);
}

async function readVersionAt(sources: EvidenceServices, place: string): Promise<Version | undefined> {
  const event = await readEventAt(sources, place);
  if (event?.type !== 'PostCreated' && event?.type !== 'PostEdited') return undefined;
  return {
    ...event.details,
    text: event.text,
    ...('isCorrection' in event && { isCorrection: true }),
    createdAt:
      event.type === 'PostEdited'
        ? (editedElsewhereAt(event, event.time) ?? event.time)
        : (event.details?.remote?.publishedAt ?? postTime(event.postId, event.time, event.details?.migratedId)),
  };
}

/** Fills in the poll of the edits that left it unchanged. `versions` are ordered newest first. */
export function withPolls(versions: readonly Version[]): Version[] {
  return versions.map((version, index) => {
    const poll = versions.slice(index).find((each) => each.poll)?.poll;
    return poll ? { ...version, poll } : version;
  });
}

/** What an author removed in a product without an edit history must not reappear here. `versions` are ordered newest first. */
export function sinceCorrection(versions: readonly Version[], writtenAt: number): Version[] {
  const original = versions.findIndex(({ isCorrection }) => isCorrection);
  return original < 0 ? [...versions] : [...versions.slice(0, original), { ...versions[original]!, createdAt: writtenAt }];
}

/** A version as it is displayed. */
export interface PostVersion extends Omit<Version, 'sensitive' | 'media'> {
  readonly sensitive: boolean;
  readonly pollOptions: readonly string[];
  readonly media: readonly Attachment[];
  readonly removedMediaCount: number;
}

/** Omits the images that the `current` post no longer has, because their files are no longer served. */
export function toPostVersion(
  { media = [], sensitive, ...version }: Version,
  current: Pick<PostRow, 'media' | 'restrictedTo'>,
): PostVersion {
  const remaining = media.filter(({ id }) => current.media?.some((each) => each.id === id));
  return {
    ...version,
    sensitive: sensitive ?? false,
    pollOptions: version.poll?.options ?? [],
    media: remaining.map((image) => ({ ...image, signed: current.restrictedTo && true })),
    removedMediaCount: media.length - remaining.length,
  };
}
