import type { RedactionRule, FieldOf } from '../../../events/redaction-rules.ts';
import { eraseImage, isErasedImage } from '../../model/values/image.ts';
import type { PostDetails } from './details.ts';

type OfPost = { readonly postId: string };
type Content = { readonly text: string; readonly details?: PostDetails };

/** Every version of a post. The edit history shows former versions, so only a deletion ends them. */
export const postKey = ({ postId }: OfPost) => `post ${postId}`;

export const postImagesKey = ({ postId }: OfPost) => `images ${postId}`;

/** Votes are in the voters' streams. */
export const votesKey = ({ postId }: OfPost) => ({ global: `votes ${postId}` });

/** Returns what remains of a deleted version. Without its visibility, a thread would show everyone that there was a reply. */
export function eraseContent({ visibility, channel, media }: PostDetails = {}): Content {
  const details = {
    ...(visibility !== undefined && { visibility }),
    ...(channel && { channel }),
    ...(media && { media: media.map(eraseImage) }),
  };
  return Object.keys(details).length > 0 ? { text: '', details } : { text: '' };
}

/** Whether this version of a post has been erased. Any other version has text, data or an image. */
export function isErasedPost({ text, details }: Content): boolean {
  return text === '' && details?.data === undefined && (details?.media ?? []).every(isErasedImage);
}

/** The edit history shows only the images that a post still has, so the others are erased from its former versions. */
export function removedImagesRule<Event extends OfPost & Content>(): RedactionRule<Event> {
  return {
    fields: ['details' as FieldOf<Event>],
    until: postImagesKey,
    repair: { noneBecause: 'an erased image is not shown' },
    items: ({ details }) => details?.media?.map(({ id }) => id) ?? [],
    redact: (event, id) => ({
      ...event,
      details: { ...event.details, media: event.details?.media?.map((image) => (image.id === id ? eraseImage(image) : image)) },
    }),
  };
}

export const deleteIfErased = (post: OfPost & Content) => isErasedPost(post) && { type: 'PostDeleted', postId: post.postId };
