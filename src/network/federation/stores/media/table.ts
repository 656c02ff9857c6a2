import type { Playback } from '../../../../media/image.ts';
import type { EventContext } from '../../../../projections/tables/table.ts';
import { isPublicOrUnlisted } from '../../../content/posts/details.ts';
import type { PostContent } from '../../../content/posts/events.ts';
import { profileImageKinds } from '../../../identity/accounts/events.ts';
import type { Image } from '../../../model/values/image.ts';
import type { RemoteOrigin } from '../../../model/values/remote.ts';
import { readModelTable } from '../../../model/declarations/table.ts';

export type RemoteImagePurpose = 'attachment' | 'avatar' | 'emoji' | 'header';

/** What the proxy needs to draw a poster. */
export interface RemoteClip extends Pick<Image, 'width' | 'height' | 'blurhash'> {
  readonly type: Playback['type'];
}

interface Use {
  readonly owner: string;
  readonly shown_by: string;
  readonly is_public: boolean;
}

const toRows = (use: Use, purpose: RemoteImagePurpose, images: readonly (Image | null | undefined)[] = []) =>
  images.flatMap((image) => (image?.source ? { ...use, purpose, id: image.id, source: image.source, clip: toClip(image) } : []));

const toClip = ({ playback, width, height, blurhash }: Image): string | null =>
  playback ? JSON.stringify({ type: playback.type, width, height, blurhash } satisfies RemoteClip) : null;

/** Emoji belong to a server rather than to a post, so their URLs are never signed. */
const toEmojiRows = (use: Use, remote: RemoteOrigin | undefined) =>
  toRows(
    { ...use, is_public: true },
    'emoji',
    remote?.emojis?.map(({ image }) => image),
  );

const toContentRows = (use: Use, media: readonly Image[] | undefined, remote: RemoteOrigin) => [
  ...toRows(use, 'attachment', media),
  ...toEmojiRows(use, remote),
];

const toPostRows = ({ postId, details }: PostContent, { user }: EventContext) =>
  details?.remote
    ? toContentRows({ owner: user, shown_by: postId, is_public: isPublicOrUnlisted(details) }, details.media, details.remote)
    : [];

const profileUse = (user: string): Use => ({ owner: user, shown_by: user, is_public: true });

/** The files that remote content currently shows. The media proxy requests no other URLs. */
export const remoteImages = readModelTable({
  name: 'remote_images',
  columns: {
    id: 'text collate "C" not null',
    place: 'bigint not null',
    owner: 'uuid not null',
    // The id of the post, the direct message or the user.
    shown_by: 'uuid not null',
    purpose: 'text not null',
    is_public: 'boolean not null',
    source: 'text not null',
    // `RemoteClip` as JSON, or null for an image.
    clip: 'text',
  },
  key: ['shown_by', 'purpose', 'id'],
  indexes: { remote_images_by_id: '(id)', remote_images_by_owner: '(owner)' },
  addedBy: {
    PostCreated: toPostRows,
    PostEdited: toPostRows,
    LinkPreviewAttached: ({ postId, preview, followersOnly: isRestricted }, { user }) =>
      toRows({ owner: user, shown_by: postId, is_public: !isRestricted }, 'attachment', [preview.image]),
    MessageSent: ({ messageId, media, remote }, { user }) =>
      remote ? toContentRows({ owner: user, shown_by: messageId, is_public: false }, media, remote) : [],
    RemoteActorChanged: ({ actor }, { user }) => toEmojiRows(profileUse(user), actor?.shown),
    ProfileChanged: (event, { user }) => profileImageKinds.flatMap((kind) => toRows(profileUse(user), kind, [event[kind]])),
  },
  removedBy: {
    PostEdited: ({ postId }) => ({ shown_by: postId }),
    PostDeleted: ({ postId }) => ({ shown_by: postId }),
    MessageDeleted: ({ messageId }) => ({ shown_by: messageId }),
    RemoteActorChanged: (_, { user }) => ({ shown_by: user, purpose: 'emoji' }),
    ProfileChanged: (event, { user }) =>
      profileImageKinds.filter((kind) => event[kind] !== undefined).map((purpose) => ({ shown_by: user, purpose })),
  },
  onPostRemoval: { by: 'shown_by' },
  onAccountDeletion: { deleteBy: ['owner'] },
});
