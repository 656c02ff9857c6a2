import { viewerOf } from '../../../../gateway/context.ts';
import { apiError, badUserInput } from '../../../../gateway/errors.ts';
import { claimAttachments, type MediaInput } from '../../../instance/media/service/claim.ts';
import type { Context } from '../../../model/context.ts';
import { newPostId } from '../../../model/values/post-id.ts';
import { fail, toResult, type Failure, type IdempotentInput, type Result } from '../../../model/result.ts';
import { checkStorable } from '../../../model/values/storable.ts';
import { parsePoll, type PollInput } from '../../polls/input.ts';
import { requestPreview } from '../../link-previews/request.ts';
import type { ReplyRule } from '../../threads/events.ts';
import type { CreatePost } from '../commands.ts';
import type { PostDetails } from '../details.ts';
import { normalizeText, parsePostOptions, type PostOptions, type PostVisibility } from '../input.ts';
import type { PostResult } from '../result.ts';
import { draftOfNewPost, findDefaultAudience, sendPostCommand, type PostDraft } from '../rule.ts';
import { resolveQuoteTarget, resolveReplyTarget, resolveChannelTarget, inheritAudience } from '../targets.ts';
import type { QuotePolicy } from '../../../model/values/quote-policy.ts';
import { resolveMentions, resolveListedMentions, resolveNames } from '../mentions.ts';
import { parseServerData } from '../../../model/values/data-input.ts';
import { parseTopics } from '../topics.ts';
import { isCustomAudience } from '../../../model/values/audience.ts';
import { parseClientCommandId } from '../../../../gateway/send-command.ts';
import { externalIdRule, parseExternalId } from '../../../identity/external-users/external-id.ts';
import { externalPostId } from '../external-ids.ts';

export interface CreatePostInput extends Omit<PostOptions, 'visibility'>, IdempotentInput {
  readonly text: string;
  /** `CHANNEL` lets a reply repeat its parent's value. It does not put a post into a channel. */
  readonly visibility?: PostVisibility | 'CHANNEL' | null;
  /** The id of the post to reply to. */
  readonly inReplyTo?: string | null;
  /** The ids of thread participants who should not be notified about this reply. */
  readonly without?: readonly string[] | null;
  /** Who can reply in the thread that this post starts. Defaults to everybody. */
  readonly replyRule?: ReplyRule | null;
  readonly poll?: PollInput | null;
  /** The id of the post to quote. */
  readonly quote?: string | null;
  /** Who can quote this post. Defaults to the author's setting. */
  readonly quotePolicy?: QuotePolicy | null | undefined;
  readonly media?: readonly MediaInput[] | null;
  /** A JSON object. It requires a server key. */
  readonly data?: unknown;
  /** The ids or handles of the mentioned users. They replace the mentions in the text. */
  readonly mentions?: readonly string[] | null;
  /** The id of the channel to post in. A reply is in the channel of its parent. */
  readonly channel?: string | null;
  /** It requires a server key. */
  readonly topics?: readonly string[] | null;
  /** The post's id in the product. It requires a server key. */
  readonly externalId?: string | null;
}

/**
 * Publishes a post as the viewer.
 *
 * An actor knows only its own user, so `preparePost` looks up everything else that the post refers to and puts it into the command.
 * `sendPostCommand` applies the product's rule and the rate limits. The author's actor then checks the text and records
 * `PostCreated` (see `../commands.ts`).
 *
 * @throws UNAUTHENTICATED, FORBIDDEN, BAD_USER_INPUT, RATE_LIMITED
 */
export async function createPost(context: Context, input: CreatePostInput): Promise<PostResult> {
  if (typeof input.externalId === 'string') return createExternalPost(context, input, input.externalId);
  const prepared = await preparePost(context, input);
  return prepared.ok ? publish(context, prepared, input) : prepared;
}

async function createExternalPost(context: Context, input: CreatePostInput, externalId: string): Promise<PostResult> {
  const { services } = context;
  const { externalPosts, clock } = services;
  const authorId = viewerOf(context);
  if (!context.hasServerKey) throw apiError('FORBIDDEN', 'Writing "externalId" requires a server key. Send this request from your server.');
  if (parseExternalId(externalId) === undefined) throw badUserInput(`"externalId" ${externalIdRule}.`);
  let found = await externalPosts.find(services, externalId);
  let { commandId } = parseClientCommandId(input.commandId);
  if (found === undefined) {
    const prepared = await preparePost(context, input);
    if (!prepared.ok) return prepared;
    if (await externalPosts.isHeld(services, authorId, prepared.command.channel?.id)) return fail('post-held', 'externalId');
    const postId = externalPostId(authorId, externalId, Math.floor(clock.now()));
    const alternateId = externalPosts.restoredId(services, externalId);
    const command = { ...prepared.command, postId, externalId, alternateId };
    await externalPosts.announce(services, externalId, postId);
    const result = await publish(context, { ...prepared, command }, input);
    if (!result.ok) return result;
    // A row or another request may have been faster.
    found = await externalPosts.find(services, externalId);
    commandId = result.commandId;
  }
  if (found?.authorId === authorId && !found.isDeleted)
    return { ok: true, postId: found.postId, position: await services.logTail(), ...(commandId && { commandId }) };
  return fail('post-id-taken', 'externalId');
}

async function publish(context: Context, { command, draft, targetFailure }: PreparedPost, input: IdempotentInput): Promise<PostResult> {
  const sent = await sendPostCommand(context, command, draft, input.commandId);
  if (!sent.ok) return sent;
  const { outcome } = sent;
  if (targetFailure && !outcome.accepted && outcome.rejection === 'post-not-found')
    return { ...targetFailure, commandId: outcome.commandId };
  // For a retry, the actor returns the id of the original post.
  const { postId = command.postId } = outcome.accepted ? outcome : command;
  if (outcome.accepted) await requestPreview(context, postId, command, outcome.position);
  if (outcome.accepted && command.inReplyTo && command.channel)
    await context.services.markReadByReaction(context, { id: command.inReplyTo.postId, channel: command.channel });
  return toResult(outcome, 'text', { postId });
}

export interface PreparedPost {
  readonly command: CreatePost;
  /** Undefined if there is a `targetFailure`. */
  readonly draft: PostDraft | undefined;
  /** Set if the parent, the quoted post or the channel is unavailable, so that the actor accepts only a retry. */
  readonly targetFailure?: Failure | undefined;
}

export async function preparePost(context: Context, input: CreatePostInput): Promise<Result<PreparedPost>> {
  viewerOf(context);
  const { clock, random } = context.services;

  checkStorable(input.text, 'text');
  const text = await normalizeText(input.text, context);
  const replyRestriction = parseReplyRestriction(input);
  const visibility = input.visibility === 'CHANNEL' ? null : (input.visibility ?? null);
  const options = parsePostOptions({ ...input, visibility });
  const data = parseServerData(context, input.data ?? undefined);

  const topics = parseTopics(context, input.topics ?? undefined);
  const listed = input.mentions && (await resolveListedMentions(context, input.mentions));
  if (listed && !listed.ok) return listed;
  const named = await resolveNames(context, text);
  const parent = await resolveReplyTarget(context, input, { text, mentions: listed?.mentions, ...named });
  if (!parent.ok) return parent;
  const channel = await resolveChannelTarget(context, { ...input, visibility: options.visibility }, parent);
  if (!channel.ok) return channel;
  if (input.visibility === 'CHANNEL' && !channel.reference && !parent.failureUnlessRetry)
    throw badUserInput('The visibility CHANNEL needs "channel", or a parent that is in a channel.');
  const poll = input.poll && parsePoll(input.poll, clock);
  const quoted = await resolveQuoteTarget(context, input.quote);
  if (!quoted.ok) return quoted;
  const attached = await claimAttachments(context, input.media ?? []);
  if (!attached.ok) return attached;

  const details: PostDetails = {
    ...options,
    ...(!isCustomAudience(options.visibility) && inheritAudience(parent, visibility)),
    ...(listed ? { mentions: listed.mentions } : await resolveMentions(context, { text, ...named }, channel.reference)),
    ...named,
    ...(topics && { topics }),
    ...(replyRestriction && { answers: replyRestriction }),
    ...(parent.addressees && { to: parent.addressees }),
    ...(poll && { poll }),
    ...(data && { data }),
    ...(quoted.reference && { quote: quoted.reference }),
    ...(attached.media.length > 0 && { media: attached.media }),
  };
  // This applies only if neither the details nor a channel state a narrower audience.
  const followersOnly = visibility === 'PUBLIC' ? false : parent.restrictedTo !== undefined || (await findDefaultAudience(context));
  const command: CreatePost = {
    type: 'CreatePost',
    postId: newPostId(clock, random),
    text,
    ...(parent.reference && { inReplyTo: parent.reference }),
    ...(Object.keys(details).length > 0 && { details }),
    ...(followersOnly !== undefined && { closed: followersOnly }),
    ...(input.quotePolicy && visibility !== 'FOLLOWERS' && { quotePolicy: input.quotePolicy }),
    ...(channel.reference && { channel: channel.reference }),
    ...((quoted.failureUnlessRetry ?? channel.failureUnlessRetry) && { quotesNothing: true }),
  };

  const targetFailure = parent.failureUnlessRetry ?? channel.failureUnlessRetry ?? quoted.failureUnlessRetry;
  const draft = targetFailure ? undefined : draftOfNewPost(command);
  return { ok: true, command, draft, targetFailure };
}

function parseReplyRestriction({ replyRule, inReplyTo }: CreatePostInput): PostDetails['answers'] {
  if (!replyRule || replyRule === 'everybody') return undefined;
  if (typeof inReplyTo === 'string')
    throw badUserInput('Reply controls can only be set on the first post of a thread. Omit "whoMayAnswer" from replies.');
  return replyRule;
}
