import { accept, defineCommand, reject, type CommandOf, type EventHandlers } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import { limits } from '../../../config/limits.ts';
import type { PollsState } from '../polls/commands.ts';
import { parseDetails, type PostsState } from '../posts/commands.ts';
import { formatOfDetails, hasOtherContent, isPublicOrUnlisted } from '../posts/details.ts';
import { importedTextRejection, postTextRejection } from '../posts/text-rules.ts';
import { isLinkPreview } from '../../model/values/link-preview.ts';
import { isPostHistory } from '../posts/history.ts';
import { parsePostId, type PostId } from '../../model/values/post-id.ts';
import type { PostEdited } from './events.ts';
import { postCharges } from '../posts/charges.ts';
import { IdSet } from '../../../actors/id-set.ts';
import { onFinalDeletion } from '../posts/final-deletion.ts';
import { withCurrentAudience, type NarrowingState } from '../narrowing/commands.ts';

// Actors do not store the text of posts. The gateway builds the new version from the latest one, and the actor uses the edit number to
// check that no other edit came in between.

export interface EditsState {
  editCounts: Record<PostId, number> | null;
  /** How many of these edits a migration made. They do not count toward the author's limit. */
  correctionCounts: Record<PostId, number> | null;
  /** The posts whose link preview the author has removed. */
  postsWithoutPreview: IdSet | undefined;
}

const rejections = [
  'post-not-found',
  'post-empty',
  'post-too-long',
  'too-many-edits',
  'edited-meanwhile',
  'poll-ended',
  'post-rejected',
] as const;

const editPost = defineCommand('EditPost', {
  rateLimit: { charges: postCharges },
  format: 6,
  requiredFormat: formatOfDetails,
  fields: {
    postId: field.id(parsePostId),
    number: field.anyNumber,
    text: field.text,
    details: field.parsedBy<NonNullable<PostEdited['details']>>(parseDetails),
    formerHandles: field.nonEmptyText.list(),
    /** A hash of the author's input. The other fields depend on the previous version, so they can differ on a retry. */
    asked: field.anyString,
    changesNothing: field.boolean.orElse(false),
    /** The poll has expired by the gateway's clock, even if `PollEnded` has not been recorded yet. */
    isPollOver: field.flag,
    /** `details.poll` takes the place of a remote post's poll, even if either of them is absent. */
    replacesPoll: field.flag,
    /** The text is unchanged, so the higher length limit for imported posts applies. */
    keepsText: field.flag,
    /** The edit adds, replaces or removes data, so the higher limit on edits applies. */
    changesData: field.flag,
    /** The product's rule did not accept the edit, so only a retry is accepted. */
    refused: field.flag,
    /** The site's post length, unless it is the default. */
    lengthMax: field.integer.optional(),
    history: field.matching<NonNullable<PostEdited['history']>>(isPostHistory).optional(),
    /** The preview of the previous version, if its link is unchanged. */
    preview: field.matching(isLinkPreview).orAbsent(),
  },
  fingerprint: ['postId', 'asked'],
  conflictKey: ({ postId }) => postId,
  decide(
    {
      postId,
      number,
      text,
      details: requested,
      formerHandles,
      changesNothing,
      isPollOver,
      replacesPoll,
      keepsText,
      changesData,
      refused,
      lengthMax,
      history,
      preview,
    },
    state: EditsState & PostsState & PollsState & NarrowingState,
  ) {
    const details = withCurrentAudience(requested, postId, state);
    if (!state.posts?.has(postId)) return reject('post-not-found');
    if (number !== (state.editCounts?.[postId] ?? 0) + 1) return reject('edited-meanwhile');
    if (changesNothing) return accept();
    if (details.poll && !replacesPoll && (isPollOver || !state.openPolls?.has(postId))) return reject('poll-ended');
    const rejection = history || keepsText || details.remote ? importedTextRejection(text) : postTextRejection(text, lengthMax);
    if (rejection !== undefined && !(rejection === 'post-empty' && hasOtherContent(details))) return reject(rejection);
    const ownEdits = number - (state.correctionCounts?.[postId] ?? 0);
    if (ownEdits > (changesData || details.remote ? limits.dataEditsMax : limits.editsMax)) return reject('too-many-edits');
    if (refused) return reject('post-rejected');
    const edited: PostEdited = { type: 'PostEdited', postId, number, text, details, formerHandles, ...(history && { history }) };
    if (replacesPoll)
      return accept(details.poll ? { type: 'PollOpened', postId, endsAt: details.poll.endsAt } : { type: 'PollRemoved', postId }, edited);
    if (preview === undefined || state.postsWithoutPreview?.has(postId)) return accept(edited);
    return accept(edited, { type: 'LinkPreviewAttached', postId, version: number, followersOnly: !isPublicOrUnlisted(details), preview });
  },
});

export type EditPost = CommandOf<typeof editPost>;

const handlers: EventHandlers<EditsState> = {
  PostEdited(state, { postId, number, isCorrection }) {
    (state.editCounts ??= {})[postId] = number;
    // Corrections come before all other edits.
    if (isCorrection) (state.correctionCounts ??= {})[postId] = number;
  },
  LinkPreviewRemoved: (state, { postId }) => void (state.postsWithoutPreview ??= new IdSet()).add(postId),
  ...onFinalDeletion<EditsState>((state, postId) => {
    delete state.editCounts?.[postId];
    delete state.correctionCounts?.[postId];
    state.postsWithoutPreview?.delete(postId);
  }),
};

export const editCommands = {
  initial: { editCounts: null, correctionCounts: null, postsWithoutPreview: undefined } as EditsState,
  rejections,
  commands: [editPost],
  handlers,
} as const;
