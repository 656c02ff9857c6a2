import { hash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { limits } from '../../../../config/limits.ts';
import { viewerOf, type CommandResult } from '../../../../gateway/context.ts';
import { serverMessage } from '../../../../i18n/server-message.ts';
import { claimAttachments, type MediaInput } from '../../../instance/media/service/claim.ts';
import type { Context } from '../../../model/context.ts';
import type { DataJson } from '../../../model/values/data.ts';
import { parsePostId, type PostId } from '../../../model/values/post-id.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { fail, toResult, type Result } from '../../../model/result.ts';
import { requestPreview } from '../../link-previews/request.ts';
import { findPreviewLink } from '../../link-previews/link.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import { checkStorable } from '../../../model/values/storable.ts';
import { editPoll, type PollEditInput } from '../../polls/edit.ts';
import { withEarlyEnd } from '../../polls/service.ts';
import { normalizeText, parsePostOptions, type PostActionInput, type PostOptions } from '../../posts/input.ts';
import type { PostResult } from '../../posts/result.ts';
import { draftOfEdit, sendPostCommand } from '../../posts/rule.ts';
import type { EditPost } from '../commands.ts';
import { rowAfterEdit } from '../events.ts';
import { mentionedKeys, audienceDetailsOf } from '../../posts/details.ts';
import { reviseMentions } from '../../posts/mentions.ts';
import { keepingNames, toResolvedNames, type FindKey } from '../../../model/values/names-in-text.ts';
import { listMentionedUsers } from '../../posts/service/read.ts';
import { withCurrentHandles } from '../../../model/html/mentions.ts';
import { keyOf } from '../../../model/rows/user-row.ts';
import { parseServerData } from '../../../model/values/data-input.ts';
import { parseTopics } from '../../posts/topics.ts';
import { checkMembership } from '../../channels/service/access.ts';

/** An omitted field keeps its value, and null removes it. */
export interface EditPostInput extends PostActionInput, Omit<PostOptions, 'visibility'> {
  readonly text?: string | null;
  readonly media?: readonly MediaInput[] | null;
  /** A poll cannot be removed, so null leaves it unchanged. */
  readonly poll?: PollEditInput | null;
  /** Replaces the whole object. It requires a server key. */
  readonly data?: unknown;
  /** Replaces the mentions in the text. With null, the text decides again. */
  readonly mentions?: readonly string[] | null;
  /** `text` was edited from a copy in which each mention has its user's current handle. */
  readonly hasCurrentHandles?: boolean | null;
  /** Replaces all topics. It requires a server key. */
  readonly topics?: readonly string[] | null | undefined;
}

interface ParsedInput extends EditPostInput {
  readonly data: DataJson | null | undefined;
}

type Content = Pick<EditPost, 'text' | 'details'>;

/** When several devices edit a post at once, one of them succeeds in each round. */
const attemptsMax = 5;

/** Applies the input to the latest version of one of the viewer's posts, and starts over if another edit gets there first. */
export async function editPost(context: Context, input: EditPostInput): Promise<PostResult> {
  viewerOf(context);
  checkStorable(input.text ?? '', 'text');
  const parsed = { ...input, data: parseServerData(context, input.data), topics: parseTopics(context, input.topics) };
  const postId = parsePostId(input.id);
  if (postId === undefined) return fail('post-not-found', 'id');
  for (let attempt = 1; ; attempt += 1) {
    const result = await tryEdit(context, postId, parsed);
    if (result.ok || result.error.code !== 'edited-meanwhile' || attempt === attemptsMax) return result;
  }
}

async function tryEdit(context: Context, postId: PostId, input: ParsedInput): Promise<PostResult> {
  await waitForLogTail(context.services);
  const post = await context.loaders.posts.clear(postId).load(postId);
  if (post && post.author.id !== context.viewerId) return fail('cannot-edit-others', 'id');
  // An edit would let a former member write to the channel.
  const excluded = post?.channel && (await checkMembership(context, post.channel.id, 'id'));
  if (excluded) return excluded;
  // The command is sent even if the post is gone, because only the actor can recognize a retry.
  const content: Result<Content> = post ? await mergeContent(context, post, input) : { ok: true, text: '', details: {} };
  if (!content.ok) return content;
  const link = post?.quotedId ? undefined : findPreviewLink(content, context.clientInfo.publicUrl);
  const preview = post?.linkPreview?.url === link?.href ? post?.linkPreview : undefined;
  const edit = {
    postId,
    text: content.text,
    details: content.details,
    number: post ? (post.edited?.count ?? 0) + 1 : 0,
    formerHandles: post ? mentionedKeys(post) : [],
    ...(post?.poll && post.poll.endsAt <= context.services.clock.now() && { isPollOver: true as const }),
    ...(content.text === post?.text && { keepsText: true as const }),
    ...(content.details.data !== post?.data && { changesData: true as const }),
    ...(preview && { preview }),
  };
  const changesNothing = post === null || hasContent(post, content);
  const command: EditPost = { type: 'EditPost', ...edit, changesNothing, asked: hashInput(input) };
  const sent = await sendPostCommand(context, command, changesNothing ? undefined : draftOfEdit(post, content), input.commandId);
  if (!sent.ok) return sent;
  if (link && !preview && sent.outcome.accepted) await requestPreview(context, postId, content, sent.outcome.position);
  return toEditResult(sent.outcome, command);
}

function toEditResult(outcome: CommandResult, { postId, changesData }: EditPost): PostResult {
  const isTextRejected = !outcome.accepted && (outcome.rejection === 'post-empty' || outcome.rejection === 'post-too-long');
  const result = toResult(outcome, isTextRejected ? 'text' : 'id', { postId });
  if (result.ok || result.error.code !== 'too-many-edits' || !changesData) return result;
  return { ...result, error: { ...result.error, message: serverMessage('error.tooManyEdits', { max: limits.dataEditsMax }) } };
}

async function mergeContent(context: Context, post: PostRow, input: ParsedInput): Promise<Result<Content>> {
  const {
    text = post.text,
    contentWarning = post.contentWarning,
    language = post.language,
    data = post.data,
    topics = post.topics,
  } = input;
  // A content warning makes a post sensitive, so removing the warning also removes the flag.
  const { sensitive = post.sensitive && post.contentWarning === null } = input;
  const options = parsePostOptions({ contentWarning, sensitive, language });
  const attached = input.media === undefined ? undefined : await claimAttachments(context, input.media ?? [], post.media);
  if (attached && !attached.ok) return attached;
  const { media = [] } = attached ?? post;
  if (input.poll && !post.poll) return fail('no-poll', 'poll');
  const poll = input.poll && post.poll && editPoll(await withEarlyEnd(context, post.id, post.poll), input.poll, context.services);
  const shown = input.hasCurrentHandles && input.text != null ? await asShown(context, post) : post;
  // An unchanged text stays as it is stored, because longer handles could make it too long.
  const [previous, newText] = text === shown.text ? [post, post.text] : [shown, await normalizeText(text ?? '', context)];
  const mentioned = await reviseMentions(context, previous, newText, input.mentions);
  if (!mentioned.ok) return mentioned;
  return {
    ok: true,
    text: newText,
    details: {
      ...options,
      ...audienceDetailsOf(post),
      ...(topics && { topics }),
      ...mentioned.details,
      ...(poll && { poll }),
      ...(data && { data }),
      ...(media.length > 0 && { media }),
    },
  };
}

/** The post's text with the current handles of its mentioned users, and what its names then stand for. */
async function asShown(context: Context, post: PostRow): Promise<PostRow> {
  const users = await listMentionedUsers(context, post);
  const text = withCurrentHandles(post.text, users, post.resolvedNames);
  const findKept = keepingNames(post, () => undefined);
  const findShown: FindKey = (name) => users.filter(({ handle }) => handle === name).map(keyOf)[0] ?? findKept(name);
  return { ...post, text, resolvedNames: toResolvedNames(text, findShown).resolvedNames ?? [] };
}

export function hasContent(post: PostRow, { text, details }: Content): boolean {
  const after = rowAfterEdit(post, { type: 'PostEdited', postId: post.id, number: 0, text, details }, 0);
  return isDeepStrictEqual({ ...post, edited: null, linkPreview: null }, { ...after, edited: null, linkPreview: null });
}

/** The input's keys at every depth. The hash is part of stored fingerprints, so their order must not change. */
const hashedKeys = [
  'text',
  'contentWarning',
  'sensitive',
  'language',
  'media',
  'id',
  'description',
  'focus',
  'x',
  'y',
  'poll',
  'options',
  'seconds',
  'data',
  'mentions',
  'topics',
];

function hashInput(input: ParsedInput): string {
  return hash('sha256', JSON.stringify(input, hashedKeys), 'base64url');
}
