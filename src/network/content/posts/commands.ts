import { isDataJson } from '../../model/values/data.ts';
import {
  externalIdOf,
  formatOfDetails,
  hasOtherContent,
  isRequestedDetails,
  type RequestedDetails,
  isPublicOrUnlisted,
  type PostDetails,
  inChannel,
} from './details.ts';
import { isPostHistory } from './history.ts';
import { idTimestamp, parsePostId, type PostId, undatedPostTime } from '../../model/values/post-id.ts';
import { parseUserId } from '../../../events/ids.ts';
import type { PostHistory } from '../../model/rows/post-row.ts';
import { limits } from '../../../config/limits.ts';
import {
  accept,
  defineCommand,
  isStorable,
  reject,
  type ActorState,
  type CommandOf,
  type Decision,
  type EventHandlers,
} from '../../../actors/decider.ts';
import { field, type Typed, type ValuesOf } from '../../../events/fields.ts';
import { isValidPoll, pollFingerprintFields } from '../../model/values/poll.ts';
import type { LockState } from '../../graph/follow-requests/commands.ts';
import { IdSet } from '../../../actors/id-set.ts';
import { isWithinMediaLimits } from '../../model/values/image.ts';
import { postCharges, withoutBystanders } from './charges.ts';
import { importedTextRejection, postTextRejection } from './text-rules.ts';
import { isQuotePolicy, isQuoteRestriction, type QuoteRestriction } from '../../model/values/quote-policy.ts';
import { isPostChannel } from '../../model/values/channel.ts';
import { areValidTopics } from './topics.ts';
import { isRestrictedAudience } from '../../model/values/audience.ts';

/** The longest language tag that BCP 47 asks implementations to support. */
const languageLengthMax = 35;

export interface PostsState {
  posts: IdSet | undefined;
  /** Kept forever, so that deleting a post again succeeds and its id is never reused. */
  deletedPosts: IdSet | undefined;
  /** Those of `deletedPosts` that someone else removed, and that can still be restored. */
  removedPosts: IdSet | undefined;
  /** Those of `posts` and `removedPosts` that have an external id, without their time. A row and a request may give the same post different dates. */
  externalPosts: IdSet | undefined;
}

export interface QuoteDefaultState {
  defaultQuotePolicy: QuoteRestriction | null;
}

export type PostingState = PostsState & LockState & QuoteDefaultState;

const rejections = ['post-not-found', 'not-the-author', 'post-empty', 'post-too-long', 'post-rejected'] as const;

const postReference = field.record({ postId: field.id(parsePostId), authorId: field.userId.optional() });

export const postFields = {
  postId: field.id(parsePostId),
  text: field.text,
  /** `authorId` is absent if the parent is unavailable. Only a retry is accepted then. */
  inReplyTo: postReference.optional(),
  details: field.parsedBy(parseDetails).optional(),
  /** Whether the post is followers-only if `details` has no visibility. Defaults to whether the account is private. */
  closed: field.boolean.orAbsent(),
  /** It takes the place of any visibility. The gateway has checked that the author may post there. */
  channel: field.matching(isPostChannel).optional(),
  /** Overrides the author's default. */
  quotePolicy: field.matching(isQuotePolicy).orElse('nobody').optional(),
  /** The quoted post or the channel is unavailable, so only a retry is accepted. The name is part of the message format. */
  quotesNothing: field.flag,
  /** The product's rule did not accept the post, so only a retry is accepted. */
  refused: field.flag,
  /** The quote is not shown until the quoted author's server has approved it. */
  holdsQuote: field.flag,
  /** The site's post length, unless it is the default. */
  lengthMax: field.integer.optional(),
};

export const migratableFields = {
  ...postFields,
  /** The other id that a migration can give this post. Nothing is written if the author has deleted a post with it. */
  alternateId: field.id(parsePostId).optional(),
};

const createFields = { ...migratableFields, externalId: field.nonEmptyText.optional() };

export type CreatePost = Typed<'CreatePost', typeof createFields>;

/** The sender proposes `postId`. A retry returns the id of the original post. */
export const createPost = defineCommand('CreatePost', {
  rateLimit: { charges: postCharges, without: withoutBystanders },
  format: 3,
  requiredFormat: formatOfDetails,
  fields: createFields,
  fingerprint({ text, inReplyTo, details, channel, quotePolicy, externalId }) {
    const baseFields: unknown[] = [text, inReplyTo?.postId ?? null, ...(isQuoteRestriction(quotePolicy) ? [quotePolicy] : [])];
    if (externalId) baseFields.push({ externalId });
    // The channel of a reply comes from a lookup.
    if (channel && !inReplyTo) baseFields.push(channel.id);
    // These details come from lookups, and may differ in a retry.
    if (
      details === undefined ||
      (Object.keys(details).every((name) => name === 'to' || name === 'mentions' || name === 'resolvedNames') &&
        Object.keys(details).length > 0)
    )
      return baseFields;
    const { contentWarning = null, sensitive = null, language = null, visibility = null } = details;
    const images = details.media?.map(({ id, description = null, focus }) => [id, description, focus?.x ?? null, focus?.y ?? null]) ?? [];
    const optionalFields = [
      details.answers,
      details.quote?.postId,
      details.poll && pollFingerprintFields(details.poll),
      details.data,
      details.topics,
    ].filter((each) => each !== undefined);
    return [...baseFields, contentWarning, sensitive, language, visibility, ...images, ...optionalFields];
  },
  // Another command may have the same external id under another `postId`.
  conflictKey: ({ postId, externalId }) => (externalId === undefined ? postId : undefined),
  decide: (command, state: PostingState) => decidePost(command, state),
  // If no event was recorded, the post already existed under the proposed id.
  replyFields: ({ postId }, recorded) => ({ postId: recorded.find((event) => event.type === 'PostCreated')?.postId ?? postId }),
});

/** Creates a post from a personal archive: see `PostHistory`. */
const importPost = defineCommand('ImportPost', {
  format: 7,
  requiredFormat: formatOfDetails,
  fields: { ...migratableFields, history: field.matching(isPostHistory) },
  isValid: ({ history, inReplyTo }) => !(history.parentUnavailable && inReplyTo),
  fingerprint: ['postId'],
  conflictKey: ({ postId }) => postId,
  decide: (command, state: PostingState) => decidePost(command, state, command.history),
  replyFields: ({ postId }) => ({ postId }),
});

export type ImportPost = CommandOf<typeof importPost>;

export function decidePost(
  {
    postId,
    text,
    inReplyTo,
    details: requestedDetails,
    closed,
    channel,
    quotePolicy,
    quotesNothing: isTargetUnavailable,
    refused,
    holdsQuote,
    lengthMax,
    externalId,
    alternateId,
  }: ValuesOf<typeof createFields>,
  state: PostingState,
  history?: PostHistory,
): Decision<(typeof rejections)[number]> {
  if (isTargetUnavailable) return reject('post-not-found');
  const withId: PostDetails | undefined = externalId ? { ...requestedDetails, externalId } : requestedDetails;
  const withAudience = detailsWithAudience({ details: withId, channel, closed: closed ?? state.locked });
  const policy = quotePolicy ?? requestedDetails?.quotePolicy ?? state.defaultQuotePolicy;
  const details = isQuoteRestriction(policy) && isPublicOrUnlisted(withAudience) ? { ...withAudience, quotePolicy: policy } : withAudience;
  if (inReplyTo !== undefined && inReplyTo.authorId === undefined) return reject('post-not-found');
  const rejection = history || details?.remote || details?.migratedId ? importedTextRejection(text) : postTextRejection(text, lengthMax);
  if (rejection !== undefined && !(rejection === 'post-empty' && hasOtherContent(details))) return reject(rejection);
  // A restarted import sends the same post ids again, possibly after the actor's deduplication window has passed.
  if (state.posts?.has(postId) || state.deletedPosts?.has(postId)) return accept();
  if (externalIdOf(details) && state.externalPosts?.has(withoutTime(postId))) return accept();
  // Such an id is a date and a hash. A second export may have another date for the same post, or none.
  const isDerived = history ?? externalIdOf(details) ?? idTimestamp(postId) === undatedPostTime;
  if (isDerived && state.deletedPosts?.hasWithAnyTime(postId)) return accept();
  if (alternateId && state.deletedPosts?.hasWithAnyTime(alternateId)) return accept();
  if (refused) return reject('post-rejected');
  const parent = inReplyTo?.authorId && { postId: inReplyTo.postId, authorId: inReplyTo.authorId };
  return accept(
    {
      type: 'PostCreated',
      postId,
      text,
      ...(parent && { inReplyTo: parent }),
      ...(details && { details }),
      ...(history && { history }),
    },
    ...(holdsQuote ? [{ type: 'QuoteHeld', postId } as const] : []),
  );
}

/** The details that a new post is stored with. */
export function detailsWithAudience({
  details,
  channel,
  closed,
}: Pick<ValuesOf<typeof postFields>, 'details' | 'channel' | 'closed'>): PostDetails | undefined {
  if (channel) return { ...details, ...inChannel(channel) };
  return closed ? { visibility: 'followers', ...details } : details;
}

const deletePost = defineCommand('DeletePost', {
  rateLimit: 'unlimited',
  format: 3,
  fields: { postId: field.id(parsePostId), authorId: field.userId, byOperator: field.flag },
  fingerprint: ['postId'],
  conflictKey: ({ postId }) => postId,
  decide({ postId, authorId, byOperator }, state: PostsState & ActorState) {
    if (authorId !== state.userId) return reject('not-the-author');
    if (state.posts?.has(postId)) return accept({ type: 'PostDeleted', postId, ...(byOperator && { byOperator }) });
    if (state.removedPosts?.has(postId)) return accept({ type: 'PostPurged', postId, ...(byOperator && { byOperator }) });
    return state.deletedPosts?.has(postId) ? accept() : reject('post-not-found');
  },
});

export function parseDetails(details: unknown): RequestedDetails | undefined {
  if (!isRequestedDetails(details) || !isSupported(details)) return undefined;
  const { contentWarning = '', language = '', media, to = [], quote, poll, data } = details;
  // The gateway has shortened a remote post to the limits for remote content.
  if (details.remote) return details;
  if (data !== undefined && !isDataJson(data)) return undefined;
  if ((quote && !postReference.rules.parse(quote)) || (poll && !isValidPoll(poll))) return undefined;
  if (details.topics && !areValidTopics(details.topics)) return undefined;
  if ([details.mentions, details.resolvedNames].some((list = []) => list.length > limits.mentionsMax)) return undefined;
  if (to.length > limits.addresseesMax || !to.every((id) => parseUserId(id))) return undefined;
  if (contentWarning.length > limits.postBytesMax || language.length > languageLengthMax) return undefined;
  return isStorable(contentWarning) && isStorable(language) && (!media || isWithinMediaLimits(media, limits.mediaPerPostSettingMax))
    ? details
    : undefined;
}

/** Rejects a visibility that this version does not implement, because ignoring it could make a restricted post public. */
function isSupported(details: PostDetails): boolean {
  if ((details.channel !== undefined) !== (details.visibility === 'channel')) return false;
  return isPublicOrUnlisted(details) || isRestrictedAudience(details.visibility);
}

const withoutTime = (id: PostId): string => `00000000-0000${id.slice(13)}`;

const handlers: EventHandlers<PostsState> = {
  PostCreated(state, { postId, details }) {
    (state.posts ??= new IdSet()).add(postId);
    if (externalIdOf(details)) (state.externalPosts ??= new IdSet()).add(withoutTime(postId));
  },
  PostDeleted(state, { postId, restorable }) {
    state.posts?.delete(postId);
    (state.deletedPosts ??= new IdSet()).add(postId);
    if (restorable) (state.removedPosts ??= new IdSet()).add(postId);
    else forgetPost(state, postId);
  },
  PostRestored(state, { postId }) {
    state.deletedPosts?.delete(postId);
    state.removedPosts?.delete(postId);
    (state.posts ??= new IdSet()).add(postId);
  },
  PostPurged: (state, { postId }) => forgetPost(state, postId),
};

function forgetPost(state: PostsState, postId: PostId): void {
  state.removedPosts?.delete(postId);
  state.externalPosts?.delete(withoutTime(postId));
  // Erasure removes the external id from the event, and the state must be the same with and without it.
  if (state.externalPosts?.size === 0) state.externalPosts = undefined;
}

export const postCommands = {
  initial: { posts: undefined, deletedPosts: undefined, removedPosts: undefined, externalPosts: undefined } as PostsState,
  rejections,
  commands: [createPost, importPost, deletePost],
  handlers,
} as const;
