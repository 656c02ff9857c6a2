import { limits } from '../../../config/limits.ts';
import { foreignAudienceFields, type PostVisibility } from '../../../network/content/posts/input.ts';
import { createPost } from '../../../network/content/posts/service/create.ts';
import { deletePost } from '../../../network/content/posts/service/delete.ts';
import { getPost } from '../../../network/content/posts/service/read.ts';
import { getHomeTimeline, getUserTimeline } from '../../../network/feeds/timelines/service.ts';
import { waitForAtLeast } from '../../../network/model/read-your-writes.ts';
import { defineEndpoint, type Endpoint } from '../endpoint.ts';
import { fromUserError, malformed, unwrap } from '../errors.ts';
import { mediaExample } from '../media.ts';
import { formatTweet, toTweetPage, tweetExample } from '../tweets.ts';
import { requireSelf, requireUser } from '../users.ts';
import { readReplyRule, replyRuleInput } from './threads.ts';

export const postEndpoints: readonly Endpoint[] = [
  defineEndpoint({
    method: 'GET',
    path: '/tweet/:user_id',
    description: "Lists a user's posts, newest first.",
    requiresLogin: false,
    isList: true,
    example: tweetExample,
    async run(context, { path, page }) {
      const { id } = await requireUser(context, path.user_id);
      const posts = await getUserTimeline(context, id, { ...page, reposts: false, includeChannels: false }, { counts: false });
      return toTweetPage(context, posts);
    },
  }),
  defineEndpoint({
    method: 'POST',
    path: '/tweet/:user_id',
    scope: 'POSTS',
    description:
      'Creates a post. The text is optional if "media_ids" is set. Responses include "visibility" only for followers-only posts.',
    requiresLogin: true,
    input: {
      tweet: {
        description:
          'The text, up to the site\'s post length, which is 500 characters by default. Required unless "media_ids" is set. A link counts as at most 23 characters.',
        required: true,
        unless: 'media_ids',
        example: 'Hello, sky',
      },
      media_ids: {
        description: `Image ids from POST /media: up to ${limits.mediaPerPostMax}, unless the site has another limit.`,
        isList: true,
        example: mediaExample.id,
      },
      in_reply_to: {
        description: 'The id of the post to reply to. Everyone who was notified about that post is also notified about this reply.',
        example: '0196a2…',
      },
      who_may_answer: replyRuleInput,
      visibility: {
        description: 'public, unlisted or followers. Defaults to followers for private accounts and for replies to followers-only posts.',
        example: 'public',
      },
      channel: { description: 'The id of the channel to post in. Its readers are then the audience.', example: '5f0c9d…' },
    },
    neverIgnores: ['visibility', 'in_reply_to', ...foreignAudienceFields],
    example: tweetExample,
    async run(context, { path, input, commandId }) {
      await requireSelf(context, path.user_id);
      const { postId, position } = await unwrap(
        createPost(context, {
          text: input.tweet ?? '',
          media: input.media_ids?.map((id) => ({ id })),
          inReplyTo: input.in_reply_to,
          replyRule: input.who_may_answer === undefined ? null : readReplyRule(input.who_may_answer),
          visibility: input.visibility === undefined ? null : readVisibility(input.visibility),
          channel: input.channel ?? null,
          commandId,
        }),
      );
      const post = await getPost(context, { id: postId, atLeast: position });
      // A retry returns the original post, which may have been deleted since.
      if (post === null) throw fromUserError({ code: 'post-not-found' });
      return formatTweet(context, post);
    },
  }),
  defineEndpoint({
    method: 'DELETE',
    path: '/tweet/:user_id',
    scope: 'POSTS',
    description: 'Deletes one of your posts.',
    requiresLogin: true,
    input: { tweet_id: { description: 'The id of the post.', required: true, example: '0196a2…' } },
    example: { tweet_id: '0196a2…' },
    async run(context, { path, input, commandId }) {
      await requireSelf(context, path.user_id);
      const { deletedId, position } = await unwrap(deletePost(context, { id: input.tweet_id, commandId }));
      // The deletion succeeded even if the read model is lagging, so a timeout here is only recorded in the metrics.
      await waitForAtLeast(context, ['network'], position).catch(context.services.maskError);
      return { tweet_id: deletedId };
    },
  }),
  defineEndpoint({
    method: 'GET',
    path: '/feed/:user_id',
    description: 'Lists posts from the accounts that you follow, newest first. Your own posts are excluded.',
    requiresLogin: true,
    isList: true,
    example: tweetExample,
    async run(context, { path, page }) {
      await requireSelf(context, path.user_id);
      const posts = await getHomeTimeline(context, { ...page, own: false }, { counts: false });
      return toTweetPage(context, posts);
    },
  }),
];

function readVisibility(text: string): PostVisibility {
  const visibility = (['PUBLIC', 'UNLISTED', 'FOLLOWERS'] as const).find((name) => name.toLowerCase() === text);
  if (visibility === undefined) throw malformed('"visibility" must be public, unlisted or followers.');
  return visibility;
}
