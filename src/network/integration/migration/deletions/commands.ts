import { accept, defineCommand, type ActorState, type EventHandlers } from '../../../../actors/decider.ts';
import { IdSet } from '../../../../actors/id-set.ts';
import type { UserEvent } from '../../../../events/event-types.ts';
import { field } from '../../../../events/fields.ts';
import type { EditsState } from '../../../content/edits/commands.ts';
import { onFinalDeletion } from '../../../content/posts/final-deletion.ts';
import { decideRemoval, removalAuthorityOf, type RemovalsState } from '../../../content/removals/commands.ts';
import { checkAccountStatus, type AccountState } from '../../../identity/accounts/commands.ts';
import { isChannelId, parseChannelId } from '../../../model/values/channel.ts';
import { parsePostId } from '../../../model/values/post-id.ts';
import type { ModerationState } from '../../../moderation/decisions/commands.ts';
import { isUnedited, migratedRemoval } from '../commands/posts.ts';

interface DeletionsState extends ActorState, AccountState, ModerationState {
  /** Null unless the account's deletion is deferred. */
  deferredDeletion: { readonly asOf: number; readonly staysSuspended: boolean } | null;
  deferredPosts: IdSet | undefined;
}

const deferPostDeletion = defineCommand('DeferPostDeletion', {
  rateLimit: 'unlimited',
  format: 11,
  fields: { postId: field.id(parsePostId), channelId: field.id(parseChannelId).optional(), asOf: field.integer },
  fingerprint: ['postId'],
  conflictKey: ({ postId }) => postId,
  decide({ postId, channelId, asOf }, state: DeletionsState & RemovalsState & EditsState) {
    const isDeletable = state.removedPosts?.has(postId) || (state.posts?.has(postId) && isUnedited(state, postId));
    if (!isDeletable || state.deferredPosts?.has(postId)) return accept();
    const byManager = removalAuthorityOf(state, postId) === 'MANAGER' && { wasHidden: true as const };
    return accept(...decideRemoval(migratedRemoval(postId, channelId), state), { type: 'DeletionDeferred', asOf, postId, ...byManager });
  },
});

const deferAccountDeletion = defineCommand('DeferAccountDeletion', {
  rateLimit: 'unlimited',
  format: 11,
  fields: { asOf: field.integer },
  fingerprint: [],
  decide({ asOf }, state: DeletionsState) {
    if (state.deferredDeletion) return accept();
    if (state.standing === 'suspended') return accept({ type: 'DeletionDeferred', asOf, wasHidden: true });
    return accept(...changeStanding(state, 'AccountSuspended'), { type: 'DeletionDeferred', asOf });
  },
});

const cancelAccountDeletion = defineCommand('CancelAccountDeletion', {
  rateLimit: 'unlimited',
  format: 11,
  fields: { updatedAt: field.integer },
  fingerprint: [],
  decide({ updatedAt }, state: DeletionsState) {
    const { deferredDeletion: deletion } = state;
    if (deletion === null || updatedAt <= deletion.asOf) return accept();
    return deletion.staysSuspended ? accept({ type: 'DeletionCanceled' }) : accept(...changeStanding(state, 'AccountRestored'));
  },
});

/** `asOf` spares an account that was restored in the meantime, even if it has been deleted again. */
const finishAccountDeletion = defineCommand('FinishAccountDeletion', {
  rateLimit: 'unlimited',
  format: 11,
  fields: { asOf: field.integer },
  fingerprint: [],
  decide: ({ asOf }, state: DeletionsState) => (state.deferredDeletion?.asOf === asOf ? accept({ type: 'AccountDeleted' }) : accept()),
});

/** These are the events of a suspension or a restoration by the server key. */
const changeStanding = ({ userId }: ActorState, type: 'AccountSuspended' | 'AccountRestored'): UserEvent[] =>
  isChannelId(userId) ? [{ type: 'ChannelModerated' }, { type }] : [{ type }];

function setStaysSuspended(state: DeletionsState, staysSuspended: boolean): void {
  state.deferredDeletion &&= { ...state.deferredDeletion, staysSuspended };
}

const handlers: EventHandlers<DeletionsState> = {
  DeletionDeferred(state, { asOf, postId, wasHidden = false }) {
    if (postId) (state.deferredPosts ??= new IdSet()).add(postId);
    else state.deferredDeletion = { asOf, staysSuspended: wasHidden };
  },
  DeletionCanceled: (state) => (state.deferredDeletion = null),
  AccountRestored: (state) => (state.deferredDeletion = null),
  AccountDeleted: (state) => (state.deferredDeletion = null),
  ModerationDecided: (state, { measures }) => measures.includes('SUSPEND') && setStaysSuspended(state, true),
  MeasuresEnded: (state, { decisionId }) => decisionId === state.moderated.suspendedBy && setStaysSuspended(state, false),
  AppealAnswered: (state, { decisionId, granted }) =>
    granted && decisionId === state.moderated.suspendedBy && setStaysSuspended(state, false),
  PostRestored: (state, { postId }) => state.deferredPosts?.delete(postId),
  ...onFinalDeletion<DeletionsState>((state, postId) => state.deferredPosts?.delete(postId)),
};

export const deletionCommands = {
  initial: { deferredDeletion: null, deferredPosts: undefined } as DeletionsState,
  rejections: [],
  commands: [deferPostDeletion, deferAccountDeletion, cancelAccountDeletion, finishAccountDeletion],
  handlers,
  guard: ({ type }: { readonly type: string }, state: AccountState) => checkAccountStatus({ type, byOperator: true }, state),
} as const;
