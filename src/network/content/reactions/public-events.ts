import { publicEvent, type PublicEvent } from '../../model/declarations/public-event.ts';
import { toIsoTime } from '../../../platform/iso-time.ts';
import type { EventOf } from '../../../events/event-types.ts';
import { channelIdField } from './channel.ts';
import type { reactionEvents } from './events.ts';

const fields = { postId: ['string', 'The id of the post.'], authorId: ['string', 'The author of the post.'] } as const;

const creationFields = {
  ...fields,
  originalTime: ['string | undefined', 'When it happened in your product. Present only if you migrated it.'],
} as const;

export const reactionPublicEvents = [
  publicEvent({
    type: 'like.created',
    from: 'PostLiked',
    description:
      'The user liked a post, or changed the emoji of their like. A user has at most one like per post. It has no effect if the post is deleted.',
    fields: {
      ...creationFields,
      channelId: channelIdField,
      emoji: ['string | undefined', 'The emoji that the user chose. Without it, a new like is ❤️, and an existing one keeps its emoji.'],
    },
    toData: (like) => ({ ...toCreationData(like), channelId: like.channelId, emoji: like.emoji }),
  }),
  removal('like.deleted', 'PostUnliked', 'The user removed their like, if there was one.'),
  publicEvent({
    type: 'repost.created',
    from: 'PostReposted',
    description:
      'The user reposted a post. It has no effect if they have already reposted it, or if the post is deleted or followers-only.',
    fields: creationFields,
    toData: toCreationData,
  }),
  removal('repost.deleted', 'RepostUndone', 'The user removed their repost, if there was one.'),
];

function toCreationData({ postId, authorId, originalTime }: EventOf<typeof reactionEvents, 'PostLiked' | 'PostReposted'>) {
  return { postId, authorId, originalTime: originalTime === undefined ? undefined : toIsoTime(originalTime) };
}

function removal(type: PublicEvent['type'], from: 'PostUnliked' | 'RepostUndone', description: string): PublicEvent {
  return publicEvent({
    type,
    from,
    description,
    fields,
    toData: ({ postId, authorId }) => ({ postId, authorId }),
  });
}
