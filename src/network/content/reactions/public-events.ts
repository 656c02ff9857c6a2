import { publicEvent, type PublicEvent } from '../../model/public-event.ts';

export const reactionPublicEvents = [
  reaction('like.created', 'PostLiked', 'The user liked a post. It has no effect if they already like it, or if the post is deleted.'),
  reaction('like.deleted', 'PostUnliked', 'The user removed their like, if there was one.'),
  reaction(
    'repost.created',
    'PostReposted',
    'The user reposted a post. It has no effect if they have already reposted it, or if the post is deleted or followers-only.',
  ),
  reaction('repost.deleted', 'RepostUndone', 'The user removed their repost, if there was one.'),
];

function reaction(
  type: PublicEvent['type'],
  from: 'PostLiked' | 'PostUnliked' | 'PostReposted' | 'RepostUndone',
  description: string,
): PublicEvent {
  return publicEvent({
    type,
    from,
    description,
    fields: { postId: ['string', 'The id of the post.'], authorId: ['string', 'The author of the post.'] },
    toData: ({ postId, authorId }) => ({ postId, authorId }),
  });
}
