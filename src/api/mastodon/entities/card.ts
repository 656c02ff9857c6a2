import { previewOf, type ShownPreview } from '../../../network/content/link-previews/read.ts';
import { withMeasurements } from '../../../network/instance/media/measured.ts';
import { imageUrl, type Attachment } from '../../../network/instance/media/urls.ts';
import type { Context } from '../../../network/model/context.ts';
import type { PostRow } from '../../../network/model/rows/post-row.ts';
import { when, type MaybePromise } from '../../../platform/maybe-promise.ts';

/** Every card has the type `link`, because the other types embed content from the linked site. */
export function toCard(post: PostRow, context: Context): MaybePromise<object> | null {
  const preview = previewOf(post);
  if (preview === undefined) return null;
  return when(preview.image && withMeasurements(context, preview.image), (image) => formatCard(preview, image, context));
}

function formatCard({ url, title, description, siteName }: ShownPreview, image: Attachment | undefined, context: Context): object {
  const size = image?.isSizeUnknown ? undefined : image;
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
    width: size?.width ?? 0,
    height: size?.height ?? 0,
    image: image ? imageUrl(context, image, 'small') : null,
    image_description: image?.description ?? '',
    blurhash: image?.blurhash ?? null,
    published_at: null,
  };
}
