import type { Connection } from '../../gateway/connections.ts';
import { attachmentsOf, visibilityOf } from '../../network/content/posts/presentation.ts';
import { allWithMeasurements } from '../../network/instance/media/measured.ts';
import type { Context } from '../../network/model/context.ts';
import { toPage, type RestPage } from './endpoint.ts';
import { formatMedia, mediaExample } from './media.ts';
import { formatUser, userExample } from './users.ts';
import { writtenAt, type PostRow } from '../../network/model/rows/post-row.ts';

export const tweetExample = {
  tweet_id: '0196a2…',
  ...userExample,
  tweet: 'Hello, sky',
  created_at: '2026-12-18T17:05:00.000Z',
  media: [mediaExample] as const,
};

export async function toTweetPage(context: Context, posts: Connection<PostRow>): Promise<RestPage> {
  const edges = await Promise.all(posts.edges.map(async (edge) => ({ ...edge, node: await formatTweet(context, edge.node) })));
  return toPage({ ...posts, edges }, (tweet) => tweet);
}

export async function formatTweet(context: Context, post: PostRow): Promise<object> {
  return {
    tweet_id: post.id,
    ...formatUser(context, post.author),
    tweet: post.text,
    created_at: new Date(writtenAt(post)).toISOString(),
    media: (await allWithMeasurements(context, attachmentsOf(post))).map((image) => formatMedia(context, image)),
    ...(post.remote && { remote_url: post.remote.url }),
    ...(visibilityOf(post) === 'FOLLOWERS' && { visibility: 'followers' }),
  };
}
