import { isDataJson } from '../../model/data.ts';
import { hasOtherContent, isPostDetails, isPublicOrUnlisted, type PostDetails } from './details.ts';
import { isPostHistory } from './history.ts';
import { parsePostId, type PostId } from '../../model/post-id.ts';
import { parseUserId, type UserId } from '../../../events/ids.ts';
import type { PostHistory } from '../../model/post-row.ts';
import { limits } from '../../../config/limits.ts';
import {
  accept,
  isStorable,
  parseString,
  reject,
  storableText,
  type EventHandlers,
  type CommandDefinition,
} from '../../../actors/decider.ts';
import { isRecord } from '../../../platform/json.ts';
import { parseOperatorFlag, type OperatorFlag } from '../../model/operator-flag.ts';
import { isValidPoll, pollFingerprintFields } from '../../model/poll.ts';
import type { LockState } from '../../graph/follow-requests/commands.ts';
import { IdSet } from '../../../actors/id-set.ts';
import { isWithinMediaLimits } from '../../model/image.ts';
import { postCharges, withoutBystanders } from './charges.ts';
import { postTextRejection, importedTextRejection } from './text-rules.ts';
import { isQuotePolicy, isQuoteRestriction, type QuotePolicy, type QuoteRestriction } from '../../model/quote-policy.ts';

/** The longest language tag that BCP 47 asks implementations to support. */
const languageLengthMax = 35;

export interface PostsState {
  posts: IdSet | undefined;
  /** Kept forever, so that deleting a post again succeeds and its id is never reused. */
  deletedPosts: IdSet | undefined;
}

export interface QuoteDefaultState {
  defaultQuotePolicy: QuoteRestriction | null;
}

/** The sender proposes `postId`. A retry returns the id of the original post. */
export type CreatePost = {
  readonly type: 'CreatePost';
  readonly postId: PostId;
  readonly text: string;
  /** `authorId` is absent if the parent is unavailable. Only a retry is accepted then. */
  readonly inReplyTo?: { readonly postId: PostId; readonly authorId?: UserId };
  readonly details?: PostDetails;
  /** Whether the post is followers-only if `details` has no visibility. Defaults to whether the account is private. */
  readonly closed?: boolean;
  /** Overrides the author's default. */
  readonly quotePolicy?: QuotePolicy;
  /** The quoted post is unavailable, so only a retry is accepted. */
  readonly quotesNothing?: true;
  /** The product's rule did not accept the post, so only a retry is accepted. */
  readonly refused?: true;
};
/** Creates a post from a personal archive: see `PostHistory`. */
export type ImportPost = Omit<CreatePost, 'type'> & { readonly type: 'ImportPost'; readonly history: PostHistory };
export type DeletePost = { readonly type: 'DeletePost'; readonly postId: PostId; readonly authorId: UserId } & OperatorFlag;

const rejections = ['post-not-found', 'not-the-author', 'post-empty', 'post-too-long', 'post-rejected'] as const;
type PostCommandDefinition<Command extends { readonly type: string }> = CommandDefinition<
  Command,
  PostsState & LockState & QuoteDefaultState & { readonly userId: UserId },
  (typeof rejections)[number]
>;

export const createPost: PostCommandDefinition<CreatePost> = {
  type: 'CreatePost',
  rateLimit: { charges: postCharges, without: withoutBystanders },
  format: 3,
  parse(body) {
    const postId = parseString(body['postId'], parsePostId);
    const text = parseString(body['text'], storableText);
    const inReplyTo = body['inReplyTo'] === undefined ? undefined : parseParent(body['inReplyTo']);
    const details = body['details'] === undefined ? undefined : parseDetails(body['details']);
    if (!postId || text === undefined || (body['inReplyTo'] !== undefined && !inReplyTo) || (body['details'] !== undefined && !details))
      return undefined;
    const closed = typeof body['closed'] === 'boolean' && { closed: body['closed'] };
    return {
      type: 'CreatePost',
      postId,
      text,
      ...closed,
      ...(body['quotePolicy'] !== undefined && { quotePolicy: isQuotePolicy(body['quotePolicy']) ? body['quotePolicy'] : 'nobody' }),
      ...(body['quotesNothing'] === true && { quotesNothing: true }),
      ...(body['refused'] === true && { refused: true }),
      ...(inReplyTo && { inReplyTo }),
      ...(details && { details }),
    };
  },
  fingerprintFields({ text, inReplyTo, details, quotePolicy }) {
    const baseFields = [text, inReplyTo?.postId ?? null, ...(isQuoteRestriction(quotePolicy) ? [quotePolicy] : [])];
    // `to` and `mentions` come from lookups, and may differ in a retry.
    if (
      details === undefined ||
      (Object.keys(details).every((name) => name === 'to' || name === 'mentions') && Object.keys(details).length > 0)
    )
      return baseFields;
    const { contentWarning = null, sensitive = null, language = null, visibility = null } = details;
    const images = details.media?.map(({ id, description = null, focus }) => [id, description, focus?.x ?? null, focus?.y ?? null]) ?? [];
    const optionalFields = [
      details.answers,
      details.quote?.postId,
      details.poll && pollFingerprintFields(details.poll),
      details.data,
    ].filter((each) => each !== undefined);
    return [...baseFields, contentWarning, sensitive, language, visibility, ...images, ...optionalFields];
  },
  conflictKey: ({ postId }) => postId,
  decide: (command, state) => decidePost(command, state),
  // If no event was recorded, the post already existed under the proposed id.
  replyFields: ({ postId }, recorded) => ({ postId: recorded.find((event) => event.type === 'PostCreated')?.postId ?? postId }),
};

const importPost: PostCommandDefinition<ImportPost> = {
  type: 'ImportPost',
  format: 7,
  parse(body) {
    const [post, history] = [createPost.parse(body), body['history']];
    if (!post || !isPostHistory(history) || (history.parentUnavailable && post.inReplyTo)) return undefined;
    return { ...post, type: 'ImportPost', history };
  },
  fingerprintFields: ({ postId }) => [postId],
  conflictKey: ({ postId }) => postId,
  decide: (command, state) => decidePost(command, state, command.history),
  replyFields: ({ postId }) => ({ postId }),
};

function decidePost(
  { postId, text, inReplyTo, details: requestedDetails, closed, quotePolicy, quotesNothing, refused }: CreatePost | ImportPost,
  state: PostsState & LockState & QuoteDefaultState,
  history?: PostHistory,
): ReturnType<PostCommandDefinition<CreatePost>['decide']> {
  if (quotesNothing) return reject('post-not-found');
  const withAudience: PostDetails | undefined =
    (closed ?? state.locked) ? { visibility: 'followers', ...requestedDetails } : requestedDetails;
  const policy = quotePolicy ?? requestedDetails?.quotePolicy ?? state.defaultQuotePolicy;
  const details = isQuoteRestriction(policy) && isPublicOrUnlisted(withAudience) ? { ...withAudience, quotePolicy: policy } : withAudience;
  if (inReplyTo !== undefined && inReplyTo.authorId === undefined) return reject('post-not-found');
  const rejection = history || details?.remote ? importedTextRejection(text) : postTextRejection(text);
  if (rejection !== undefined && !(rejection === 'post-empty' && hasOtherContent(details))) return reject(rejection);
  // A restarted import sends the same post ids again, possibly after the actor's deduplication window has passed.
  if (state.posts?.has(postId) || state.deletedPosts?.has(postId)) return accept();
  if (refused) return reject('post-rejected');
  const parent = inReplyTo?.authorId && { postId: inReplyTo.postId, authorId: inReplyTo.authorId };
  return accept({
    type: 'PostCreated',
    postId,
    text,
    ...(parent && { inReplyTo: parent }),
    ...(details && { details }),
    ...(history && { history }),
  });
}

const deletePost: PostCommandDefinition<DeletePost> = {
  type: 'DeletePost',
  rateLimit: 'unlimited',
  format: 3,
  parse(body) {
    const postId = parseString(body['postId'], parsePostId);
    const authorId = parseString(body['authorId'], parseUserId);
    return postId && authorId && { type: 'DeletePost', postId, authorId, ...parseOperatorFlag(body) };
  },
  fingerprintFields: ({ postId }) => [postId],
  conflictKey: ({ postId }) => postId,
  decide({ postId, authorId, byOperator }, state) {
    if (authorId !== state.userId) return reject('not-the-author');
    if (state.posts?.has(postId)) return accept({ type: 'PostDeleted', postId, ...(byOperator && { byOperator }) });
    return state.deletedPosts?.has(postId) ? accept() : reject('post-not-found');
  },
};

function parseParent(body: unknown): CreatePost['inReplyTo'] {
  if (!isRecord(body)) return undefined;
  const postId = parseString(body['postId'], parsePostId);
  if (body['authorId'] === undefined) return postId && { postId };
  const authorId = parseString(body['authorId'], parseUserId);
  return postId && authorId && { postId, authorId };
}

export function parseDetails(details: unknown): PostDetails | undefined {
  if (!isPostDetails(details) || !isSupported(details)) return undefined;
  const { contentWarning = '', language = '', media, to = [], quote, poll, data } = details;
  // The gateway has shortened a remote post to the limits for remote content.
  if (details.remote) return details;
  if (data !== undefined && !isDataJson(data)) return undefined;
  if ((quote && !parseParent(quote)) || (poll && !isValidPoll(poll))) return undefined;
  if (to.length > limits.addresseesMax || !to.every((id) => parseUserId(id))) return undefined;
  if (contentWarning.length > limits.postBytesMax || language.length > languageLengthMax) return undefined;
  return isStorable(contentWarning) && isStorable(language) && (!media || isWithinMediaLimits(media)) ? details : undefined;
}

/** Rejects a visibility that this version does not implement, because ignoring it could make a restricted post public. */
function isSupported(details: PostDetails): boolean {
  return isPublicOrUnlisted(details) || details.visibility === 'followers';
}

const handlers: EventHandlers<PostsState> = {
  PostCreated(state, { postId }) {
    (state.posts ??= new IdSet()).add(postId);
  },
  PostDeleted(state, { postId }) {
    state.posts?.delete(postId);
    (state.deletedPosts ??= new IdSet()).add(postId);
  },
};

export const postCommands = {
  initial: { posts: undefined, deletedPosts: undefined } as PostsState,
  rejections,
  commands: [createPost, importPost, deletePost],
  handlers,
} as const;
