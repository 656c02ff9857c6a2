import type { EventLog } from '../../../events/event-log.ts';
import { unpackPosition } from '../../../events/position.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { Attachment } from '../../instance/media/urls.ts';
import type { LinkPreview } from '../../model/values/link-preview.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostId } from '../../model/values/post-id.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { isErasedPreview } from './events.ts';

export interface ShownPreview extends LinkPreview {
  readonly image?: Attachment;
}

export function previewOf({ linkPreview, restrictedTo }: PostRow): ShownPreview | undefined {
  return restrictedTo && linkPreview?.image ? { ...linkPreview, image: { ...linkPreview.image, signed: true } } : linkPreview;
}

/** Reads from the log, so it also finds the previews of former versions and deleted posts. This checks no permissions. */
export async function findPreviewOfVersion(
  { database, evidenceLog }: { readonly database: Queryable; readonly evidenceLog: Pick<EventLog, 'id' | 'commitAt'> },
  postId: PostId,
  version: number,
): Promise<LinkPreview | undefined> {
  const [row] = await database.query<{ place: string }>({
    name: 'preview-of-version',
    text: `select place from ${live}.preview_versions where post_id = $1 and version = $2`,
    values: [postId, version],
  });
  if (row === undefined) return undefined;
  const position = unpackPosition(evidenceLog.id, row.place);
  const event = (await evidenceLog.commitAt(position))?.events[position.index];
  return event?.type === 'LinkPreviewAttached' && !isErasedPreview(event.preview) ? event.preview : undefined;
}
