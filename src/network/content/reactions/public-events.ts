import { publicEvent, type PublicEvent } from '../../model/declarations/public-event.ts';
import { toIsoTime } from '../../../platform/iso-time.ts';

const fields = { postId: ['string', 'The id of the post.'], authorId: ['string', 'The author of the post.'] } as const;

export const reactionPublicEvents = [
  publicEvent({
    type: 'like.created',
    from: 'PostLiked',
    description: 'The user liked a post. It has no effect if they already like it, or if the post is deleted.',
    fields: { ...fields, originalTime: ['string | undefined', 'When it happened in your product. Present only if you migrated it.'] },
    toData: ({ postId, authorId, originalTime }) => ({
      postId,
      authorId,
      originalTime: originalTime === undefined ? undefined : toIsoTime(originalTime),
    }),
  }),
  reaction('like.deleted', 'PostUnliked', 'The user removed their like, if there was one.'),
  reaction(
    'repost.created',
    'PostReposted',
    'The user reposted a post. It has no effect if they have already reposted it, or if the post is deleted or followers-only.',
  ),
  reaction('repost.deleted', 'RepostUndone', 'The user removed their repost, if there was one.'),
];

function reaction(type: PublicEvent['type'], from: 'PostUnliked' | 'PostReposted' | 'RepostUndone', description: string): PublicEvent {
  return publicEvent({
    type,
    from,
    description,
    fields,
    toData: ({ postId, authorId }) => ({ postId, authorId }),
  });
}
