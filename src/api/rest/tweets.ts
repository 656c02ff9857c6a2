import { attachmentsOf, visibilityOf } from '../../network/content/posts/presentation.ts';
import type { Context } from '../../network/model/context.ts';
import { formatMedia, mediaExample } from './media.ts';
import { formatUser, userExample } from './users.ts';
import { writtenAt, type PostRow } from '../../network/model/post-row.ts';

export const tweetExample = {
  tweet_id: '0196a2…',
  ...userExample,
  tweet: 'Hello, sky',
  created_at: '2026-12-18T17:05:00.000Z',
  media: [mediaExample] as const,
};

export function formatTweet(context: Context, post: PostRow): object {
  return {
    tweet_id: post.id,
    ...formatUser(context, post.author),
    tweet: post.text,
    created_at: new Date(writtenAt(post)).toISOString(),
    media: attachmentsOf(post).map((image) => formatMedia(context, image)),
    ...(post.remote && { remote_url: post.remote.url }),
    ...(visibilityOf(post) === 'FOLLOWERS' && { visibility: 'followers' }),
  };
}
