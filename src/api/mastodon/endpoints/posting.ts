import type { Context } from '../../../network/model/context.ts';
import type { PostRow } from '../../../network/model/rows/post-row.ts';
import { toPostStatus } from '../entities/status.ts';
import { findPostByNumericId, requirePost } from '../ids.ts';
import { fromMastodonLanguage } from '../languages.ts';
import { findMessageByNumericId } from '../messages.ts';
import { refuseOutdatedNames } from '../mentions.ts';
import { route, type Call } from '../route.ts';
import type { Params } from '../transport/params.ts';
import { orNotFound, invalid, unsupported, notFound } from '../transport/errors.ts';
import { deriveCommandId, completeWrite } from '../complete-write.ts';
import { limits } from '../../../config/limits.ts';
import { mediaLimitOf } from '../../../network/instance/media-per-post/service.ts';
import { resolveMedia } from './media.ts';
import { getPostingDefaults } from '../../../network/identity/posting-defaults/service.ts';
import { scheduleStatus } from './scheduled-statuses.ts';
import { sendDirect } from './send-direct.ts';
import { editPost, type EditPostInput } from '../../../network/content/edits/service/edit.ts';
import { foreignAudienceFields, type PostVisibility } from '../../../network/content/posts/input.ts';
import { createPost, type CreatePostInput } from '../../../network/content/posts/service/create.ts';
import { getOwnPostFromLog } from '../../../network/content/posts/service/positions.ts';
import { rowAfterPolicyChange } from '../../../network/content/quotes/events.ts';
import { quotePolicyOf } from '../../../network/content/quotes/policy.ts';
import { getDefaultQuotePolicy, setQuotePolicy } from '../../../network/content/quotes/policy-service.ts';
import { parseQuotePolicy } from '../quote-policy.ts';
import { refuseRedraft, takeChannelLine } from '../redrafts.ts';
import { redactStatus } from '../redaction.ts';
import type { QuotePolicy } from '../../../network/model/values/quote-policy.ts';
import { isSiteFederating } from '../../../network/instance/members-only/federating.ts';

const visibilities = new Map<unknown, PostVisibility>([
  ['public', 'PUBLIC'],
  ['unlisted', 'UNLISTED'],
  ['private', 'FOLLOWERS'],
]);

export const postingRoutes = [
  route('POST statuses', 'write:statuses', create),
  route('PUT statuses/:id', 'write:statuses', edit),
  route('PUT statuses/:id/interaction_policy', 'write:statuses', setInteractionPolicy),
];

async function create(call: Call) {
  const { params, context } = call;
  const [repliedTo, quoted] = [params.text('in_reply_to_id'), params.text('quoted_status_id')];
  const parent = repliedTo
    ? orNotFound((await findPostByNumericId(repliedTo, context)) ?? (await findMessageByNumericId(repliedTo, context)))
    : undefined;
  refuseOtherAudiences(call);
  const { channelId, ...content } = parseContent(params);
  const isDirect = params.text('visibility') === 'direct' || (parent !== undefined && 'sender' in parent);
  const media = await resolveMedia(call, isDirect ? limits.mediaPerMessageMax : mediaLimitOf(context));
  if (!channelId) await refuseRedraft({ text: content.text, media }, params.text('visibility'), parent, context);
  if (parent && 'author' in parent) await refuseOutdatedNames(content.text, parent, context);
  if (isDirect) {
    if (params.has('scheduled_at')) throw unsupported('scheduling direct messages');
    return sendDirect(call, content.text, media, parent);
  }
  const input: CreatePostInput = {
    ...content,
    channel: channelId ?? null,
    inReplyTo: parent?.id ?? null,
    visibility: await resolveVisibility(params.text('visibility'), parent, context),
    media,
    quote: quoted ? orNotFound(await findPostByNumericId(quoted, context)).id : null,
    quotePolicy: parseQuotePolicy(params),
    poll: parsePoll(params),
    commandId: deriveCommandId(call),
  };
  return params.has('scheduled_at') ? scheduleStatus(call, input) : publish(input, context);
}

/** Apps for other servers narrow a post's audience with these parameters, so ignoring one would publish the post. */
function refuseOtherAudiences({ params, context }: Call): void {
  const named = foreignAudienceFields.find((name) => params.has(name));
  if (named) throw unsupported(`choosing a post's audience with "${named}"`);
  if ((params.flag('local_only') || params.flag('federated') === false) && isSiteFederating(context.services))
    throw unsupported('local-only posts');
}

async function publish(input: CreatePostInput, context: Context) {
  const { postId, position, isLate } = await completeWrite(context, createPost(context, input));
  const post = await (isLate && position ? getOwnPostFromLog(context, position) : context.loaders.posts.load(postId));
  return toPostStatus(orNotFound(post), context);
}

/** Apps send the whole post, so whatever they omit is removed. */
async function edit(call: Call) {
  const { params, context } = call;
  const post = await requirePost(call);
  if (post.author.id !== context.viewerId) throw notFound();
  const before = await toPostStatus(post, context);
  if ((params.text('visibility') ?? before.visibility) !== before.visibility)
    throw unsupported("changing a post's visibility. Delete and redraft the post instead");
  const poll = parsePoll(params);
  if (Boolean(poll) !== Boolean(post.poll) || Boolean(poll?.multiple) !== Boolean(post.poll?.multiple))
    throw unsupported('adding or removing a poll, or changing its type. Delete and redraft the post instead');
  const { language, channelId: _channelId, ...content } = parseContent(params);
  const input: EditPostInput = {
    ...content,
    hasCurrentHandles: true,
    // Apps receive the language without its region, which an edit must not drop.
    ...(language && language !== before.language && { language }),
    id: post.id,
    media: await resolveMedia(call, mediaLimitOf(call.context, post.media), post.media),
    ...(poll && { poll: { options: poll.options, seconds: poll.seconds, repeatsDuration: true } }),
    commandId: deriveCommandId(call),
  };
  const policy = parseQuotePolicy(params);
  const { isLate } = await completeWrite(context, editPost(context, input));
  if (policy && policy !== quotePolicyOf(post)) await changeQuotePolicy(post, policy, context);
  const { text, contentWarning } = content;
  return toPostStatus(isLate ? { ...post, text, contentWarning } : orNotFound(await context.loaders.posts.load(post.id)), context);
}

async function setInteractionPolicy(call: Call) {
  const { params, context } = call;
  const post = await requirePost(call);
  if (post.author.id !== context.viewerId) throw notFound();
  const policy = parseQuotePolicy(params) ?? (await getDefaultQuotePolicy(context));
  await changeQuotePolicy(post, policy, context);
  return redactStatus(await toPostStatus(rowAfterPolicyChange(post, { policy }), context), post, context);
}

/** Like Mastodon, this ignores the policy that an app sends for a restricted post. */
async function changeQuotePolicy({ id, restrictedTo }: PostRow, policy: QuotePolicy, context: Context): Promise<void> {
  if (!restrictedTo) await completeWrite(context, setQuotePolicy(context, { id, policy }));
}

function parseContent(params: Params) {
  return {
    ...takeChannelLine(params.raw('status') ?? ''),
    contentWarning: params.text('spoiler_text')?.trim() || null,
    sensitive: params.flag('sensitive') ?? null,
    language: fromMastodonLanguage(params.text('language')),
  };
}

function parsePoll(params: Params) {
  if (!params.has('poll[options]')) return null;
  return {
    options: params.list('poll[options]'),
    seconds: params.count('poll[expires_in]') ?? 0,
    multiple: params.flag('poll[multiple]') ?? false,
    hidesTotals: params.flag('poll[hide_totals]') ?? false,
  };
}

/** Returns null to let `createPost` choose the default. */
async function resolveVisibility(requested: string | undefined, parent: PostRow | undefined, context: Context) {
  if (requested !== undefined && !visibilities.has(requested)) throw invalid('"visibility" must be public, unlisted, private or direct.');
  if (requested !== undefined || parent?.restrictedTo) return visibilities.get(requested) ?? null;
  const { privacy } = await getPostingDefaults(context, { exact: true });
  return privacy === 'public' ? null : visibilities.get(privacy)!;
}
