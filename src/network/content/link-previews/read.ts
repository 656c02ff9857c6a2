import type { Attachment } from '../../instance/media/urls.ts';
import type { LinkPreview } from '../../model/values/link-preview.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostId } from '../../model/values/post-id.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { isErasedPreview } from './events.ts';
import { readEventAt, type EvidenceServices } from '../../model/read-event.ts';

export interface ShownPreview extends LinkPreview {
  readonly image?: Attachment;
}

export function previewOf({ linkPreview, restrictedTo }: PostRow): ShownPreview | undefined {
  return restrictedTo && linkPreview?.image ? { ...linkPreview, image: { ...linkPreview.image, signed: true } } : linkPreview;
}

/** Reads from the log, so it also finds the previews of former versions and deleted posts. This checks no permissions. */
export async function findPreviewOfVersion(sources: EvidenceServices, postId: PostId, version: number): Promise<LinkPreview | undefined> {
  const [row] = await sources.database.query<{ place: string }>({
    name: 'preview-of-version',
    text: `select place from ${live}.preview_versions where post_id = $1 and version = $2`,
    values: [postId, version],
  });
  const event = row && (await readEventAt(sources, row.place));
  return event?.type === 'LinkPreviewAttached' && !isErasedPreview(event.preview) ? event.preview : undefined;
}
