import type { Context } from '../../../model/context.ts';
import { newPostId } from '../../../model/values/post-id.ts';
import type { Result } from '../../../model/result.ts';
import { parseDuration } from '../../polls/input.ts';
import type { CreatePost } from '../../posts/commands.ts';
import type { PostDetails } from '../../posts/details.ts';
import type { PreparedPost } from '../../posts/service/create.ts';
import { resolveQuoteTarget, resolveReplyTarget, resolveChannelTarget } from '../../posts/targets.ts';
import type { ScheduledPost } from '../queries.ts';
import { draftOfNewPost } from '../../posts/rule.ts';

/** Builds the post as it would be published now. Its parent, quoted post or channel may have become unavailable since it was scheduled. */
export async function prepareScheduledPost(context: Context, scheduled: ScheduledPost): Promise<Result<PreparedPost>> {
  const { clock, random } = context.services;
  const { text, parentId } = scheduled;
  const { to: chosenAddressees = [], poll, channel: chosenChannel, visibility, ...unchanged } = scheduled.details;

  const parent = await resolveReplyTarget(context, { inReplyTo: parentId }, { ...unchanged, text });
  if (!parent.ok) return parent;
  const channel = await resolveChannelTarget(context, { channel: chosenChannel?.id ?? null }, parent);
  if (!channel.ok) return channel;
  const quoted = await resolveQuoteTarget(context, unchanged.quote?.postId);
  if (!quoted.ok) return quoted;
  if (quoted.failureUnlessRetry) return quoted.failureUnlessRetry;

  const to = chosenAddressees.filter((user) => parent.addressees?.includes(user));
  const details: PostDetails = {
    ...unchanged,
    ...(visibility && !chosenChannel && { visibility }),
    ...(to.length > 0 && { to }),
    ...(poll && { poll: { ...poll, ...parseDuration(poll.seconds!, clock.now()) } }),
  };
  const command: CreatePost = {
    type: 'CreatePost',
    postId: newPostId(clock, random),
    text,
    // The account's default visibility and quote policy were applied when the post was scheduled.
    closed: false,
    quotePolicy: details.quotePolicy ?? 'everybody',
    ...(channel.reference && { channel: channel.reference }),
    ...(parent.reference && { inReplyTo: parent.reference }),
    ...(Object.keys(details).length > 0 && { details }),
  };
  return { ok: true, command, draft: draftOfNewPost(command) };
}
