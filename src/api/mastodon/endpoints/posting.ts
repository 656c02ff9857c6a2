import type { Context } from '../../../network/model/context.ts';
import type { PostRow } from '../../../network/model/post-row.ts';
import { originalOf } from '../entities/status.ts';
import { postAt, postIn } from '../ids.ts';
import { fromMastodonLanguage } from '../languages.ts';
import { messageAt } from '../messages.ts';
import { route } from '../route.ts';
import type { Call } from '../route.ts';
import type { Params } from '../transport/params.ts';
import { found, invalid, lacking, notFound } from '../transport/refusal.ts';
import { commandIdOf, commit } from '../commit.ts';
import { mediaIn } from './media.ts';
import { defaultsOf } from './profile.ts';
import { sendDirect } from './sending.ts';
import { editPost } from '../../../network/content/edits/service/edit.ts';
import type { EditPostInput } from '../../../network/content/edits/service/edit.ts';
import type { PostVisibility } from '../../../network/content/posts/input.ts';
import { createPost } from '../../../network/content/posts/service/create.ts';
import type { CreatePostInput } from '../../../network/content/posts/service/create.ts';
import { getOwnPostFromLog } from '../../../network/content/posts/service/positions.ts';

const visibilities = new Map<unknown, PostVisibility>([
  ['public', 'PUBLIC'],
  ['unlisted', 'UNLISTED'],
  ['private', 'FOLLOWERS'],
]);

export const postingRoutes = [route('POST statuses', 'write:statuses', create), route('PUT statuses/:id', 'write:statuses', edit)];

async function create(call: Call) {
  const { params, context } = call;
  if (params.has('scheduled_at')) throw lacking('scheduled posts');
  const [repliedTo, quoted] = [params.text('in_reply_to_id'), params.text('quoted_status_id')];
  const parent = repliedTo ? found((await postAt(repliedTo, context)) ?? (await messageAt(repliedTo, context))) : undefined;
  if (params.text('visibility') === 'direct' || (parent && 'sender' in parent)) return sendDirect(call, contentIn(params).text, parent);
  const input: CreatePostInput = {
    ...contentIn(params),
    inReplyTo: parent?.id ?? null,
    visibility: await visibilityOf(params.text('visibility'), parent, context),
    media: await mediaIn(call),
    quote: quoted ? found(await postAt(quoted, context)).id : null,
    poll: pollIn(params),
    commandId: commandIdOf(call),
  };
  const { postId, position, isLate } = await commit(context, createPost(context, input));
  const post = await (isLate && position ? getOwnPostFromLog(context, position) : context.loaders.posts.load(postId));
  return originalOf(found(post), context);
}

/** Apps send the whole post, so whatever they omit is removed. */
async function edit(call: Call) {
  const { params, context } = call;
  const post = await postIn(call);
  if (post.author.id !== context.viewerId) throw notFound();
  const before = await originalOf(post, context);
  if ((params.text('visibility') ?? before.visibility) !== before.visibility)
    throw lacking('way to change who sees a post: delete and redraft');
  const poll = pollIn(params);
  if (Boolean(poll) !== Boolean(post.poll) || Boolean(poll?.multiple) !== Boolean(post.poll?.multiple))
    throw lacking('way to add or remove a poll, or to change its type: delete and redraft');
  const { language, ...content } = contentIn(params);
  const input: EditPostInput = {
    ...content,
    // Apps receive the language without its region, which an edit must not drop.
    ...(language && language !== before.language && { language }),
    id: post.id,
    media: await mediaIn(call, post.media),
    ...(poll && { poll: { options: poll.options, seconds: poll.seconds, repeatsDuration: true } }),
    commandId: commandIdOf(call),
  };
  const { isLate } = await commit(context, editPost(context, input));
  const { text, contentWarning } = content;
  return originalOf(isLate ? { ...post, text, contentWarning } : found(await context.loaders.posts.load(post.id)), context);
}

function contentIn(params: Params) {
  return {
    text: params.raw('status') ?? '',
    contentWarning: params.text('spoiler_text')?.trim() || null,
    sensitive: params.flag('sensitive') ?? null,
    language: fromMastodonLanguage(params.text('language')),
  };
}

function pollIn(params: Params) {
  if (!params.has('poll[options]')) return null;
  return {
    options: params.list('poll[options]'),
    seconds: params.count('poll[expires_in]') ?? 0,
    multiple: params.flag('poll[multiple]') ?? false,
    hidesTotals: params.flag('poll[hide_totals]') ?? false,
  };
}

/** Null leaves the default to `createPost`. */
async function visibilityOf(named: string | undefined, parent: PostRow | undefined, context: Context) {
  if (named !== undefined && !visibilities.has(named)) throw invalid('A visibility is public, unlisted, private or direct.');
  if (named !== undefined || parent?.followersOnly) return visibilities.get(named) ?? null;
  const { privacy } = await defaultsOf(context);
  return privacy === 'public' ? null : visibilities.get(privacy)!;
}
