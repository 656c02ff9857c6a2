import type { Variant } from '../../media/image.ts';
import { imageUrl, type Attachment } from '../../network/instance/media/urls.ts';
import type { Context } from '../../network/model/context.ts';
import type { UserRow } from '../../network/model/rows/user-row.ts';
import { html, type Html } from '../../platform/html.ts';
import type { PreviewImage } from './site-page.ts';
import { formatUserName } from './text.ts';
import { mainFileOf } from '../../network/instance/media/clips/playback.ts';

export function renderImage(context: Context, attachment: Attachment, variant: Variant, fallbackAlt: string): Html {
  const { width, height, description } = attachment;
  const source = imageUrl(context, attachment, variant);
  return html`<img src="${source}" width="${width}" height="${height}" alt="${description || fallbackAlt}" />`;
}

/** A `video` element also plays audio, and can show its poster. */
export function renderPlayer(context: Context, clip: Attachment): Html {
  const [source, poster] = [imageUrl(context, clip, mainFileOf(clip)), imageUrl(context, clip, 'small')];
  return html`<video src="${source}" poster="${poster}" title="${clip.description}" controls playsinline preload="none"></video>`;
}

export function renderAvatar(context: Context, { avatar }: UserRow): Html | null {
  return avatar ? html`<img class="author-avatar" src="${imageUrl(context, avatar, 'small')}" width="32" height="32" alt="" />` : null;
}

export function toPreviewImage(context: Context, attachment: Attachment): PreviewImage {
  const { width, height, description = null } = attachment;
  return { url: imageUrl(context, attachment, 'original'), width, height, description };
}

export function avatarPreview(context: Context, user: UserRow): PreviewImage | undefined {
  return user.avatar
    ? { ...toPreviewImage(context, user.avatar), description: user.avatar.description || formatUserName(user) }
    : undefined;
}
