import { previewOf } from '../../../network/content/link-previews/read.ts';
import { imageUrl } from '../../../network/instance/media/urls.ts';
import type { Context } from '../../../network/model/context.ts';
import type { PostRow } from '../../../network/model/post-row.ts';

/** Every card has the type `link`, because the other types embed content from the linked site. */
export function toCard(post: PostRow, context: Context): object | null {
  const preview = previewOf(post);
  if (preview === undefined) return null;
  const { url, title, description, siteName, image } = preview;
  return {
    url,
    title,
    description,
    type: 'link',
    language: null,
    authors: [],
    author_name: '',
    author_url: '',
    provider_name: siteName,
    provider_url: '',
    html: '',
    embed_url: '',
    width: image?.width ?? 0,
    height: image?.height ?? 0,
    image: image ? imageUrl(context, image, 'small') : null,
    image_description: image?.description ?? '',
    blurhash: image?.blurhash ?? null,
    published_at: null,
  };
}
