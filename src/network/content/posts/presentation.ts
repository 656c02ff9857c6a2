import type { Translate } from '../../../i18n/catalogue.ts';
import type { Attachment } from '../../instance/media/urls.ts';
import type { Context } from '../../model/context.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import type { PostVisibility } from './input.ts';

export function postUrl({ clientInfo, services }: Context, { author, position }: PostRow): string {
  return `${clientInfo.publicUrl}/@${author.handle}/${services.numericIds.format(position)}`;
}

/** The text for a client that cannot render data. A post that has nothing else gets a notice, so that it does not look broken. */
export function displayTextOf({ text, data, media }: Pick<PostRow, 'text' | 'data' | 'media'>, t: Translate): string {
  return data && !media?.length && text.trim() === '' ? t('posts.dataOnly') : text;
}

/** `visibilityNameOf` for a row. */
export function visibilityOf({ restrictedTo, unlisted, channel }: PostRow): PostVisibility {
  return restrictedTo && !channel?.open ? 'FOLLOWERS' : unlisted ? 'UNLISTED' : 'PUBLIC';
}

export function attachmentsOf({ media = [], restrictedTo }: PostRow): readonly Attachment[] {
  return restrictedTo ? media.map((image) => ({ ...image, signed: true })) : media;
}
