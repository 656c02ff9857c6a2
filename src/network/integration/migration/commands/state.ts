import { hash } from 'node:crypto';
import type { ActorState, EventHandlers } from '../../../../actors/decider.ts';
import { IdSet } from '../../../../actors/id-set.ts';
import type { UserId } from '../../../../events/ids.ts';
import { isChannelId } from '../../../model/values/channel.ts';
import { checkAccountStatus, type AccountState } from '../../../identity/accounts/commands.ts';

/**
 * Lets an actor tell its user's changes from those of a migration, which never overrides them. Every event counts as the user's, unless it
 * has an `originalTime` or is followed by `RowMigrated`.
 */
export interface MigrationState extends ActorState {
  /** The subjects that a migration created, and may therefore end. */
  migrated: IdSet | undefined;
  /** The subjects that the user has undone, the reply controls that they have changed and, in a channel, the roles that someone has changed. They are kept forever. */
  settled: IdSet | undefined;
  /** The number of `profileEvents` so far. */
  profileVersion: number;
}

export const initialMigrationState = { migrated: undefined, settled: undefined, profileVersion: 0 } as MigrationState;

/** A suspension keeps no row from making an account private, and none from updating an account that a row may still restore. */
export function checkMigratedAccount(
  { type, locked }: { readonly type: string; readonly locked?: boolean },
  state: AccountState & { readonly deferredDeletion?: object | null },
) {
  const passesSuspension = Boolean(state.deferredDeletion) || (type === 'MigrateProfile' && locked === true);
  return checkAccountStatus({ type, ...(passesSuspension && { byOperator: true }) }, state);
}

export const profileEvents = ['ProfileChanged', 'AccountLocked', 'AccountUnlocked', 'ChannelRulesChanged'] as const;

type Kind = 'follow' | 'block' | 'like' | 'repost' | 'role' | 'reply rule';

/** Returns 128 bits in hexadecimal, which an `IdSet` can hold. The log stores them, so this must never change. */
export const subjectOf = (kind: Kind, target: string): string => hash('sha256', `${kind} ${target}`).slice(0, 32);

function claim(state: MigrationState, subject: string, isOwned: boolean): void {
  state.settled?.delete(subject);
  if (isOwned) (state.migrated ??= new IdSet()).add(subject);
  else state.migrated?.delete(subject);
}

function begin(state: MigrationState, kind: Kind, target: string, originalTime: number | undefined): void {
  if (originalTime === undefined) state.migrated?.delete(subjectOf(kind, target));
  else claim(state, subjectOf(kind, target), true);
}

function settle(state: MigrationState, kind: Kind, target: string): void {
  const subject = subjectOf(kind, target);
  state.migrated?.delete(subject);
  (state.settled ??= new IdSet()).add(subject);
}

function settleRole(state: MigrationState, userId: UserId): void {
  if (isChannelId(state.userId)) settle(state, 'role', userId);
}

export const migrationHandlers: EventHandlers<MigrationState> = {
  UserFollowed: (state, { followeeId, originalTime }) => begin(state, 'follow', followeeId, originalTime),
  UserUnfollowed: (state, { followeeId }) => settle(state, 'follow', followeeId),
  PostLiked: (state, { postId, originalTime }) => begin(state, 'like', postId, originalTime),
  PostUnliked: (state, { postId }) => settle(state, 'like', postId),
  PostReposted: (state, { postId, originalTime }) => begin(state, 'repost', postId, originalTime),
  RepostUndone: (state, { postId }) => settle(state, 'repost', postId),
  AnswerRuleChanged: (state, { postId }) => settle(state, 'reply rule', postId),
  UserUnblocked(state, { blockedId }) {
    settle(state, 'block', blockedId);
    settleRole(state, blockedId);
  },
  FollowerRemoved: (state, { followerId }) => settleRole(state, followerId),
  ChannelManagerAdded: (state, { userId }) => settleRole(state, userId),
  ChannelManagerRemoved: (state, { userId }) => settleRole(state, userId),
  RecordCreated(state, { recordId, originalTime }) {
    if (originalTime !== undefined) claim(state, recordId, true);
  },
  RecordDeleted: (state, { recordId }) => state.migrated?.delete(recordId),
  RowMigrated(state, { subject, isOwned = false }) {
    if (subject !== undefined) claim(state, subject, isOwned);
  },
  ...Object.fromEntries(profileEvents.map((type) => [type, (state: MigrationState) => (state.profileVersion += 1)])),
};
