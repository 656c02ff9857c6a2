import { isPublicOrUnlisted, mentionedKeys } from '../../../src/network/content/posts/details.ts';
import type { Turn } from './choices.ts';
import { anyChannel } from './random-channels.ts';
import { remoteContent } from './random-remote.ts';

/** Makes up the fields of `CreatePost`. */
export function newPost(turn: Turn) {
  const { id, oneIn, pick, image, marker, time, otherId } = turn;
  return {
    postId: id(),
    text: textOf(turn),
    ...(oneIn(3) && { inReplyTo: anyPost(turn) }),
    details: {
      ...editableDetails(turn),
      ...remoteContent(turn),
      visibility: pick([undefined, undefined, 'unlisted', 'followers']),
      ...(oneIn(2) && { media: [image(), { ...image(), playback: { type: 'audio', durationMs: 1_000 } }] }),
      ...(oneIn(4) && { quote: anyPost(turn) }),
      ...(oneIn(3) && { poll: { options: [marker(), marker()], endsAt: time + 1_000_000 } }),
      ...(oneIn(4) && { to: [otherId] }),
      ...(oneIn(5) && { answers: 'followed' }),
    },
  };
}

/** Like `newPost`, but it may be in a channel. */
export function newPostAnywhere(turn: Turn) {
  return { ...newPost(turn), ...(turn.oneIn(4) && { channel: anyChannel(turn) }) };
}

/** Builds `EditPost` from the latest version, as a gateway does. It can bring back an image that an earlier edit removed. */
export function newEdit(turn: Turn) {
  const { own, all, oneIn, image, marker } = turn;
  const post = own('PostCreated');
  if (post === undefined) return undefined;
  const { visibility, channel, poll, media: original = [] } = post.details ?? {};
  const versions = all('PostCreated', 'PostEdited').filter(({ postId }) => postId === post.postId);
  const media = [...original, image()].filter(() => oneIn(2));
  return {
    postId: post.postId,
    number: versions.length,
    text: textOf(turn),
    asked: '',
    preview: oneIn(2) && all('LinkPreviewAttached').findLast(({ postId }) => postId === post.postId)?.preview,
    formerHandles: mentionedKeys(versions.at(-1)!),
    details: {
      ...editableDetails(turn),
      ...remoteContent(turn, post.details?.remote?.uri),
      visibility,
      channel,
      ...(media.length > 0 && { media }),
      ...(poll && oneIn(2) && { poll: { ...poll, options: [marker(), marker()] } }),
    },
  };
}

/** Makes up the fields of `AttachLinkPreview`, for a version that has no preview yet. */
export function newPreview({ own, all, marker, image }: Turn) {
  const post = own('PostCreated');
  const changes = all('PostEdited', 'LinkPreviewAttached').filter(({ postId }) => postId === post?.postId);
  if (post === undefined || changes.at(-1)?.type === 'LinkPreviewAttached') return undefined;
  return {
    postId: post.postId,
    version: changes.filter(({ type }) => type === 'PostEdited').length,
    followersOnly: !isPublicOrUnlisted(post.details),
    preview: { url: marker(), title: marker(), description: marker(), siteName: marker(), image: image() },
  };
}

export function anyPost({ any }: Turn) {
  const post = any('PostCreated');
  return post && { postId: post.postId, authorId: post.owner };
}

const textOf = ({ marker, any }: Turn) => `${marker()} #${marker()} @${marker()} @${any('UserRegistered')!.handle}`;

const editableDetails = ({ oneIn, marker, below, any }: Turn) => ({
  ...(oneIn(4) && { mentions: [any('UserRegistered')!.handle, `${marker()}@remote.example`] }),
  ...(oneIn(3) && { contentWarning: marker(), sensitive: true, language: marker() }),
  ...(oneIn(4) && { topics: [`book:${marker()}`] }),
  ...(oneIn(2) && { data: JSON.stringify({ note: marker(), run: { meters: oneIn(4) ? 'invalid' : below(9_000) } }) }),
});

/** The gateway names a thread by its first post, and never by a reply. */
export function anyFirstPost({ any }: Turn) {
  const post = any('PostCreated');
  return post && !post.inReplyTo ? { postId: post.postId } : undefined;
}
