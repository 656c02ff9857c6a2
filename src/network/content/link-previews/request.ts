import type { Position } from '../../../events/position.ts';
import type { Context } from '../../model/context.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { findPreviewLink, type Content } from './link.ts';

/** Call this after the viewer has published or edited a post, at `position`. It does not wait for the preview, and never rejects. */
export async function requestPreview(context: Context, postId: PostId, content: Content, position: Position): Promise<void> {
  const link = findPreviewLink(content, context.clientInfo.publicUrl);
  if (link) await context.services.linkPreviews?.request(context, { postId, link, position });
}
