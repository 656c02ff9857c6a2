import { accept, parseString, reject, storableText, type EventHandlers, type CommandDefinition } from '../../../actors/decider.ts';
import { limits } from '../../../config/limits.ts';
import type { PollsState } from '../polls/commands.ts';
import { parseDetails, type PostsState } from '../posts/commands.ts';
import { hasOtherContent, isPublicOrUnlisted } from '../posts/details.ts';
import { importedTextRejection, postTextRejection } from '../posts/text-rules.ts';
import { isLinkPreview, type LinkPreview } from '../../model/link-preview.ts';
import { isPostHistory } from '../posts/history.ts';
import { parsePostId, type PostId } from '../../model/post-id.ts';
import type { PostEdited } from './events.ts';
import { postCharges } from '../posts/charges.ts';

// Actors do not store the text of posts. The gateway builds the new version from the latest one, and the actor uses the edit number to
// check that no other edit came in between.

export interface EditsState {
  editCounts: Record<PostId, number> | null;
}

export type EditPost = Omit<Required<PostEdited>, 'type' | 'history'> &
  Pick<PostEdited, 'history'> & {
    readonly type: 'EditPost';
    /**
     * A hash of the author's input, used as the fingerprint. The other fields depend on the previous version, so they can differ on a
     * retry.
     */
    readonly asked: string;
    readonly changesNothing: boolean;
    /** The text is unchanged, so the higher length limit for imported posts applies. */
    readonly keepsText?: true;
    /** The poll has expired by the gateway's clock, even if `PollEnded` has not been recorded yet. */
    readonly isPollOver?: true;
    /** The edit adds, replaces or removes data, so the higher limit on edits applies. */
    readonly changesData?: true;
    /** The product's rule did not accept the edit, so only a retry is accepted. */
    readonly refused?: true;
    /** The preview of the previous version, if its link is unchanged. */
    readonly preview?: LinkPreview;
  };

const rejections = [
  'post-not-found',
  'post-empty',
  'post-too-long',
  'too-many-edits',
  'edited-meanwhile',
  'poll-ended',
  'post-rejected',
] as const;

const editPost: CommandDefinition<EditPost, EditsState & PostsState & PollsState, (typeof rejections)[number]> = {
  type: 'EditPost',
  rateLimit: { charges: postCharges },
  format: 6,
  parse(body) {
    const { number, asked, formerHandles, history, preview } = body;
    if (history !== undefined && !isPostHistory(history)) return undefined;
    const postId = parseString(body['postId'], parsePostId);
    const text = parseString(body['text'], storableText);
    const details = parseDetails(body['details']);
    if (!postId || text === undefined || !details || typeof number !== 'number' || typeof asked !== 'string') return undefined;
    if (!Array.isArray(formerHandles) || !formerHandles.every((handle) => parseString(handle, storableText))) return undefined;
    return {
      type: 'EditPost',
      postId,
      number,
      text,
      details,
      formerHandles,
      asked,
      changesNothing: body['changesNothing'] === true,
      ...(body['isPollOver'] === true && { isPollOver: true }),
      ...(body['keepsText'] === true && { keepsText: true }),
      ...(body['changesData'] === true && { changesData: true }),
      ...(body['refused'] === true && { refused: true }),
      ...(history && { history }),
      ...(isLinkPreview(preview) && { preview }),
    };
  },
  fingerprintFields: ({ postId, asked }) => [postId, asked],
  conflictKey: ({ postId }) => postId,
  decide(
    { postId, number, text, details, formerHandles, changesNothing, isPollOver, keepsText, changesData, refused, history, preview },
    state,
  ) {
    if (!state.posts?.has(postId)) return reject('post-not-found');
    if (number !== (state.editCounts?.[postId] ?? 0) + 1) return reject('edited-meanwhile');
    if (changesNothing) return accept();
    if (details.poll && (isPollOver || !state.openPolls?.has(postId))) return reject('poll-ended');
    const rejection = history || keepsText || details.remote ? importedTextRejection(text) : postTextRejection(text);
    if (rejection !== undefined && !(rejection === 'post-empty' && hasOtherContent(details))) return reject(rejection);
    if (number > (changesData || details.remote ? limits.dataEditsMax : limits.editsMax)) return reject('too-many-edits');
    if (refused) return reject('post-rejected');
    const edited: PostEdited = { type: 'PostEdited', postId, number, text, details, formerHandles, ...(history && { history }) };
    if (preview === undefined) return accept(edited);
    return accept(edited, { type: 'LinkPreviewAttached', postId, version: number, followersOnly: !isPublicOrUnlisted(details), preview });
  },
};

const handlers: EventHandlers<EditsState> = {
  PostEdited: (state, { postId, number }) => void ((state.editCounts ??= {})[postId] = number),
  PostDeleted: (state, { postId }) => void delete state.editCounts?.[postId],
};

export const editCommands = { initial: { editCounts: null } as EditsState, rejections, commands: [editPost], handlers } as const;
