// Generated from live.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';

export type Role = 'MODERATOR' | 'OPERATOR';

export type RoleAndNoticesQuery = {
  readonly viewerRole: Role | null;
  readonly unreadStanding: number;
  readonly pendingChannelCount: number;
  readonly restoredChannels: {
    readonly restoredAt: string;
    readonly channels: ReadonlyArray<{ readonly id: string; readonly name: string }>;
  } | null;
  readonly deletedChannels: ReadonlyArray<{ readonly id: string; readonly name: string }>;
};
export const roleAndNoticesQuery = (
  "{viewerRole unreadStanding pendingChannelCount restoredChannels{restoredAt channels{id name}}deletedChannels{id name}}"
) as Operation<RoleAndNoticesQuery, Record<string, never>>;

export type QueueLengthQuery = { readonly moderation: { readonly waiting: number } };
export const queueLengthQuery = (
  "{moderation{waiting}}"
) as Operation<QueueLengthQuery, Record<string, never>>;

export type AccountStatusChangesSubscription = { readonly change: { readonly unread: number } };
export const accountStatusChangesSubscription = (
  "subscription{change:standingChanges{unread}}"
) as Operation<AccountStatusChangesSubscription, Record<string, never>>;

export type UnreadNoticeIdsQuery = { readonly standing: { readonly unread: ReadonlyArray<{ readonly id: string }> } };
export const unreadNoticeIdsQuery = (
  "{standing{unread{id}}}"
) as Operation<UnreadNoticeIdsQuery, Record<string, never>>;
