import { accept, defineCommand } from '../../../../actors/decider.ts';
import type { UserEvent } from '../../../../events/event-types.ts';
import { field } from '../../../../events/fields.ts';
import type { EditsState } from '../../../content/edits/commands.ts';
import type { PostEdited } from '../../../content/edits/events.ts';
import { decidePost, migratableFields, parseDetails, type PostingState, type PostsState } from '../../../content/posts/commands.ts';
import { removalAuthorityOf, removalEvents, type RemovalsState } from '../../../content/removals/commands.ts';
import { parseReplyRule } from '../../../content/threads/events.ts';
import type { UserId } from '../../../../events/ids.ts';
import { parsePostId, type PostId } from '../../../model/values/post-id.ts';
import { checkMigratedAccount, subjectOf, type MigrationState } from './state.ts';
import { withCurrentAudience, type NarrowingState } from '../../../content/narrowing/commands.ts';
import { formatOfDetails } from '../../../content/posts/details.ts';

/** A product may hide a post for reasons of its own, so a channel's managers can neither read nor restore it. */
export const migratedRemoval = (postId: PostId, channelId: UserId | null | undefined) =>
  ({ postId, authority: 'SERVER', ...(channelId && { channelId }), silent: true }) as const;

/** A channel's managers can lift the lock, as they could in the product. */
export const migratedLock = (threadId: PostId, channelId: UserId | null | undefined) =>
  ({ threadId, authority: channelId ? 'MANAGER' : 'SERVER', ...(channelId && { channelId }), migrated: true }) as const;

/** For a post that `CreatePost` and `ImportPost` cannot express. With one commit, no interruption leaves it visible or its thread open. */
const migratePost = defineCommand('MigratePost', {
  rateLimit: 'unlimited',
  format: 10,
  requiredFormat: formatOfDetails,
  fields: {
    ...migratableFields,
    asHistory: field.flag,
    editedAt: field.integer.optional(),
    removal: field.record({ reason: field.nonEmptyText.optional() }).optional(),
    locked: field.flag,
  },
  fingerprint: ['postId'],
  conflictKey: ({ postId }) => postId,
  decide({ asHistory, editedAt, removal, locked, ...post }, state: PostingState) {
    const decision = decidePost(post, state, asHistory && {});
    const created = decision.accepted ? decision.events[0] : undefined;
    if (created?.type !== 'PostCreated') return decision;
    const { postId, channel } = post;
    const events: UserEvent[] = [editedAt === undefined ? created : { ...created, details: { ...created.details, editedAt } }];
    if (removal) events.push(...removalEvents({ ...migratedRemoval(postId, channel?.id), ...removal }));
    if (locked) events.push({ type: 'ThreadLocked', ...migratedLock(postId, channel?.id) });
    return accept(...events);
  },
});

export const isUnedited = ({ editCounts, correctionCounts }: EditsState, postId: PostId): boolean =>
  editCounts?.[postId] === correctionCounts?.[postId];

const correctPost = defineCommand('CorrectPost', {
  rateLimit: 'unlimited',
  format: 9,
  requiredFormat: formatOfDetails,
  fields: {
    postId: field.id(parsePostId),
    number: field.integer,
    text: field.text,
    details: field.parsedBy<NonNullable<PostEdited['details']>>(parseDetails),
    formerHandles: field.nonEmptyText.list(),
    editedAt: field.integer.optional(),
    /** The post is removed, and returns in the same commit, so that nobody sees its former content. */
    restores: field.flag,
  },
  fingerprint: ['postId', 'number'],
  conflictKey: ({ postId }) => postId,
  decide(
    { postId, number, text, details: requested, formerHandles, editedAt, restores },
    state: RemovalsState & EditsState & NarrowingState,
  ) {
    const details = withCurrentAudience(requested, postId, state);
    const isAvailable = restores ? (removalAuthorityOf(state, postId) ?? 'STAFF') !== 'STAFF' : state.posts?.has(postId);
    if (!isAvailable || !isUnedited(state, postId) || number !== (state.editCounts?.[postId] ?? 0) + 1) return accept();
    const history = editedAt === undefined ? {} : { editedAt };
    const edited: PostEdited = { type: 'PostEdited', postId, number, text, details, formerHandles, history, isCorrection: true };
    return restores ? accept({ type: 'PostRestored', ...migratedRemoval(postId, details.channel?.id) }, edited) : accept(edited);
  },
});

const migrateReplyRule = defineCommand('MigrateReplyRule', {
  rateLimit: 'unlimited',
  format: 10,
  fields: { postId: field.id(parsePostId), rule: field.parsedBy(parseReplyRule) },
  fingerprint: ['postId', 'rule'],
  conflictKey: ({ postId }) => postId,
  decide({ postId, rule }, { posts, settled }: PostsState & MigrationState) {
    const subject = subjectOf('reply rule', postId);
    if (!posts?.has(postId) || settled?.has(subject)) return accept();
    return accept({ type: 'AnswerRuleChanged', postId, rule }, { type: 'RowMigrated', subject, isOwned: true });
  },
});

const deleteUneditedPost = defineCommand('DeleteUneditedPost', {
  rateLimit: 'unlimited',
  format: 9,
  fields: { postId: field.id(parsePostId) },
  fingerprint: ['postId'],
  conflictKey: ({ postId }) => postId,
  decide({ postId }, state: PostsState & EditsState) {
    if (state.removedPosts?.has(postId)) return accept({ type: 'PostPurged', postId });
    return state.posts?.has(postId) && isUnedited(state, postId) ? accept({ type: 'PostDeleted', postId }) : accept();
  },
});

export const postCommands = {
  initial: {},
  rejections: [],
  commands: [migratePost, correctPost, migrateReplyRule, deleteUneditedPost],
  handlers: {},
  guard: checkMigratedAccount,
} as const;
