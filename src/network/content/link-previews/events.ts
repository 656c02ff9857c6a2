import { defineEvent, isId } from '../../../events/event-types.ts';
import type { StreamName } from '../../../events/ids.ts';
import { eraseImage } from '../../model/image.ts';
import { isLinkPreview, type LinkPreview } from '../../model/link-preview.ts';
import type { PostId } from '../../model/post-id.ts';
import { postImagesKey, postKey } from '../posts/redaction.ts';

export const linkPreviewsStream = 'link-previews' as StreamName;

export type LinkPreviewsSet = { readonly type: 'LinkPreviewsSet'; readonly enabled: boolean };

/**
 * A preview is stored in the author's stream, so that replays and restores need no network. It belongs to one version of the post: an edit
 * removes it, and attaches it again in the same commit if the link is unchanged.
 */
export type LinkPreviewAttached = {
  readonly type: 'LinkPreviewAttached';
  readonly postId: PostId;
  /** The number of edits before this version. */
  readonly version: number;
  /** Repeated from the post, because it decides who may download the image. */
  readonly followersOnly: boolean;
  readonly preview: LinkPreview;
};

export const isErasedPreview = ({ url }: LinkPreview): boolean => url === '';

export const linkPreviewEvents = {
  LinkPreviewAttached: defineEvent<LinkPreviewAttached, [PostId, number, boolean, LinkPreview]>({
    version: 1,
    generation: 5,
    personal: ['preview'],
    redaction: {
      rules: [
        {
          fields: ['preview'],
          // Every edit ends the second key.
          until: (event) => [postKey(event), postImagesKey(event)],
          redact: ({ preview: { image }, ...event }) => ({
            ...event,
            preview: { url: '', title: '', description: '', siteName: '', ...(image && { image: eraseImage(image) }) },
          }),
        },
      ],
    },
    toFields: ({ postId, version, followersOnly, preview }) => [postId, version, followersOnly, preview],
    fits: ([postId, version, followersOnly, preview, ...rest]) =>
      isId(postId) && Number.isInteger(version) && typeof followersOnly === 'boolean' && isLinkPreview(preview) && rest.length === 0,
    fromFields: ([postId, version, followersOnly, preview]) => ({ type: 'LinkPreviewAttached', postId, version, followersOnly, preview }),
  }),

  LinkPreviewsSet: defineEvent<LinkPreviewsSet, [boolean]>({
    version: 1,
    generation: 5,
    personal: [],
    toFields: ({ enabled }) => [enabled],
    fits: (fields) => fields.length === 1 && typeof fields[0] === 'boolean',
    fromFields: ([enabled]) => ({ type: 'LinkPreviewsSet', enabled }),
  }),
};
