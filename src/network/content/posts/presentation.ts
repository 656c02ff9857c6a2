import { toNumericId } from '../../../events/position.ts';
import type { Attachment } from '../../instance/media/urls.ts';
import type { Context } from '../../model/context.ts';
import type { PostRow } from '../../model/post-row.ts';
import type { PostVisibility } from './input.ts';

export function postUrl({ clientInfo }: Context, { author, position }: PostRow): string {
  return `${clientInfo.publicUrl}/@${author.handle}/${toNumericId(position)}`;
}

export function visibilityOf({ followersOnly, unlisted }: PostRow): PostVisibility {
  return followersOnly ? 'FOLLOWERS' : unlisted ? 'UNLISTED' : 'PUBLIC';
}

export function attachmentsOf({ media = [], followersOnly }: PostRow): readonly Attachment[] {
  return followersOnly ? media.map((image) => ({ ...image, signed: true })) : media;
}
