import { publicEvent } from '../../model/declarations/public-event.ts';
import { toIsoTime } from '../../../platform/iso-time.ts';
import { decodeData } from '../../model/values/data.ts';
import { audienceNameOf, externalIdOf } from './details.ts';
import type { PostContent } from './events.ts';
import { editedElsewhereAt, writtenAtOf } from './history.ts';
import { createsRemovedPost } from './created-removed.ts';

/** The public fields that a new post and an edit have in common. */
export const contentFields = {
  postId: ['string', 'The id of the post.'],
  text: ['string', 'The text, which can be empty.'],
  data: ['Record<string, unknown> | null', "The post's structured data."],
  visibility: [
    "'PUBLIC' | 'UNLISTED' | 'FOLLOWERS' | 'CHANNEL'",
    'Who can read the post. Only `post.narrowed` changes it. Treat an unknown value as private.',
  ],
  channelId: ['string | undefined', 'The channel of a post whose visibility is `CHANNEL`.'],
  topics: ['string[] | undefined', 'The topics. Absent if there are none.'],
  contentWarning: ['string | null', 'The content warning.'],
  sensitive: ['boolean', 'Whether the images are marked as sensitive.'],
  language: ['string | null', 'A BCP 47 language tag.'],
  mediaIds: ['string[]', 'The ids of the images, videos and audio files. Query `Post.media` for their URLs.'],
  remoteUri: ['string | undefined', 'The ActivityPub id of a post from another server. Absent for a local post.'],
} as const;

export function toContentData({ postId, text, details }: PostContent) {
  return {
    postId,
    text,
    data: decodeData(details?.data),
    visibility: audienceNameOf(details),
    channelId: details?.channel?.id,
    topics: details?.topics,
    contentWarning: details?.contentWarning ?? null,
    sensitive: details?.sensitive ?? false,
    language: details?.language ?? null,
    mediaIds: details?.media?.map(({ id }) => id) ?? [],
    remoteUri: details?.remote?.uri,
  } as const;
}

export const postPublicEvents = [
  publicEvent({
    type: 'post.created',
    from: 'PostCreated',
    description: 'The user wrote a post or a reply, or one was imported. Check `visibility` before you show it to anyone.',
    fields: {
      ...contentFields,
      inReplyToId: ['string | null', 'The post that it replies to.'],
      quotedPostId: ['string | null', 'The post that it quotes.'],
      createdAt: ['string', "When it was written. For an imported or remote post, this can be long before the event's `time`."],
      editedAt: ['string | null', 'Null unless the post was edited before it was imported or received.'],
      externalId: [
        'string | undefined',
        'The id that you gave the post in a migration or in `createPost`. Absent if it has none, or was erased.',
      ],
      removed: ['boolean | undefined', 'True if you migrated the post as removed. Show it to nobody: `post.deleted` follows at once.'],
    },
    toData(event, { time, events }) {
      const { inReplyTo, details } = event;
      const editedAt = editedElsewhereAt(event, time);
      return Object.assign(toContentData(event), {
        inReplyToId: inReplyTo?.postId ?? null,
        quotedPostId: details?.quote?.postId ?? null,
        createdAt: toIsoTime(writtenAtOf(event, time)),
        editedAt: editedAt === undefined ? null : toIsoTime(editedAt),
        externalId: externalIdOf(details),
        removed: createsRemovedPost(events) || undefined,
      });
    },
  }),
  publicEvent({
    type: 'post.deleted',
    from: 'PostDeleted',
    description:
      "One of the user's posts was deleted or removed. This also deletes its likes and reposts. The replies, quotes and records that refer to it remain.",
    fields: {
      postId: contentFields.postId,
      byModerator: ['boolean', 'Whether a moderator, an operator or a manager of its channel deleted it, rather than the user.'],
      restorable: [
        'boolean | undefined',
        'True if the post was removed, so that `post.restored` can follow. Otherwise the deletion is permanent.',
      ],
    },
    toData: ({ postId, byOperator = false, restorable }) => ({ postId, byModerator: byOperator, restorable }),
  }),
];
