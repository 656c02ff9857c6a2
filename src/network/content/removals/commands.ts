import { field } from '../../../events/fields.ts';
import { accept, defineCommand, reject, type EventHandlers } from '../../../actors/decider.ts';
import { checkAccountStatus, type AccountState } from '../../identity/accounts/commands.ts';
import { IdSet } from '../../../actors/id-set.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { type PostRemoved, removalFields } from './events.ts';
import type { PostsState } from '../posts/commands.ts';
import { type RemovalAuthority, mayRestore, rankOf } from './authority.ts';
import type { UserEvent } from '../../../events/event-types.ts';
import { limits } from '../../../config/limits.ts';
import { onFinalDeletion } from '../posts/final-deletion.ts';
import { operatorOnly } from '../../model/values/operator-flag.ts';

// These commands go to the author's actor, which puts a removal, a restoration and a deletion into one order. The gateway has checked that the
// sender has the `authority`, and that the time for a restoration has not run out.

export interface RemovalsState extends PostsState {
  // Managers removed the rest of `removedPosts`.
  removedByServer: IdSet | undefined;
  removedByStaff: IdSet | undefined;
}

/** Undefined unless the post is removed. */
export function removalAuthorityOf(state: RemovalsState, postId: PostId): RemovalAuthority | undefined {
  if (!state.removedPosts?.has(postId)) return undefined;
  if (state.removedByStaff?.has(postId)) return 'STAFF';
  return state.removedByServer?.has(postId) ? 'SERVER' : 'MANAGER';
}

/** The events that remove a live post. */
export const removalEvents = (removal: Omit<PostRemoved, 'type'>): UserEvent[] => [
  { ...removal, type: 'PostRemoved' },
  { type: 'PostDeleted', postId: removal.postId, byOperator: true, restorable: true },
];

/** A higher authority, or a later decision, takes an existing removal over. The earlier one can then no longer bring the post back. */
export function decideRemoval(removal: Omit<PostRemoved, 'type'>, state: RemovalsState): UserEvent[] {
  if (state.posts?.has(removal.postId)) return removalEvents(removal);
  const current = removalAuthorityOf(state, removal.postId);
  return current && (removal.decisionId || rankOf(removal.authority) > rankOf(current)) ? [{ ...removal, type: 'PostRemoved' }] : [];
}

const removePost = defineCommand('RemovePost', {
  rateLimit: 'unlimited',
  format: 10,
  requiredFormat: ({ notifies }) => notifies && 11,
  fields: {
    ...removalFields,
    reason: field.nonEmptyText.where((reason) => reason.length <= limits.moderationWordsBytesMax).optional(),
    byOperator: operatorOnly,
    notifies: field.flag,
  },
  fingerprint: ['postId'],
  conflictKey: ({ postId }) => postId,
  decide: ({ byOperator: _byOperator, ...removal }, state: RemovalsState) => accept(...decideRemoval(removal, state)),
});

const restorePost = defineCommand('RestorePost', {
  rateLimit: 'unlimited',
  format: 10,
  fields: { ...removalFields, byOperator: operatorOnly },
  fingerprint: ['postId'],
  conflictKey: ({ postId }) => postId,
  decide({ byOperator: _byOperator, ...restoration }, state: RemovalsState) {
    const { postId, authority } = restoration;
    const removedBy = removalAuthorityOf(state, postId);
    if (removedBy === undefined) return state.posts?.has(postId) ? accept() : reject('post-not-restorable');
    if (mayRestore(authority, removedBy)) return accept({ ...restoration, type: 'PostRestored' });
    return reject(rankOf(removedBy) > rankOf(authority) ? 'removed-by-staff' : 'post-not-found');
  },
});

/** Unlike `DeletePost`, it spares a post that has been restored in the meantime. */
const purgePost = defineCommand('PurgePost', {
  rateLimit: 'unlimited',
  format: 10,
  fields: {
    postId: removalFields.postId,
    byOperator: operatorOnly,
    /** An operator asked for it, so it enters the moderation record. */
    isRecorded: field.flag,
  },
  fingerprint: ['postId'],
  conflictKey: ({ postId }) => postId,
  decide({ postId, isRecorded }, { posts, removedPosts }: RemovalsState) {
    if (removedPosts?.has(postId)) return accept({ type: 'PostPurged', postId, ...(isRecorded && { byOperator: true }) });
    return posts?.has(postId) ? reject('post-not-removed') : accept();
  },
});

function forgetAuthority(state: RemovalsState, postId: PostId): void {
  state.removedByServer?.delete(postId);
  state.removedByStaff?.delete(postId);
}

const handlers: EventHandlers<RemovalsState> = {
  PostRemoved(state, { postId, authority }) {
    if (authority === 'SERVER') (state.removedByServer ??= new IdSet()).add(postId);
    if (authority === 'STAFF') (state.removedByStaff ??= new IdSet()).add(postId);
  },
  PostRestored: (state, { postId }) => forgetAuthority(state, postId),
  ...onFinalDeletion(forgetAuthority),
};

export const removalCommands = {
  initial: { removedByServer: undefined, removedByStaff: undefined } as RemovalsState,
  rejections: ['post-not-found', 'post-not-restorable', 'post-not-removed', 'removed-by-staff'],
  commands: [removePost, restorePost, purgePost],
  handlers,
  // The usual rejection for a deleted account would be taken to mean the sender's.
  guard: (command: { readonly type: string }, state: AccountState) => checkAccountStatus(command, state) && 'post-not-found',
} as const;
