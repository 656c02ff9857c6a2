import { publicEvent, type PublicEvent } from '../../model/declarations/public-event.ts';
import { toIsoTime } from '../../../platform/iso-time.ts';

const fields = { postId: ['string', 'The id of the post.'], authorId: ['string', 'The author of the post.'] } as const;

export const reactionPublicEvents = [
  creation('like.created', 'PostLiked', 'The user liked a post. It has no effect if they already like it, or if the post is deleted.'),
  removal('like.deleted', 'PostUnliked', 'The user removed their like, if there was one.'),
  creation(
    'repost.created',
    'PostReposted',
    'The user reposted a post. It has no effect if they have already reposted it, or if the post is deleted or followers-only.',
  ),
  removal('repost.deleted', 'RepostUndone', 'The user removed their repost, if there was one.'),
];

function creation(type: PublicEvent['type'], from: 'PostLiked' | 'PostReposted', description: string): PublicEvent {
  return publicEvent({
    type,
    from,
    description,
    fields: { ...fields, originalTime: ['string | undefined', 'When it happened in your product. Present only if you migrated it.'] },
    toData: ({ postId, authorId, originalTime }) => ({
      postId,
      authorId,
      originalTime: originalTime === undefined ? undefined : toIsoTime(originalTime),
    }),
  });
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
