// Generated from live.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { authorFragment, mediaFragment, postContentFragment, postFragment, type Author, type Post } from '../../model/fragments.generated.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type NotificationKind = 'CHANNEL_INVITATION' | 'CHANNEL_INVITATION_ACCEPTED' | 'CHANNEL_INVITATION_DECLINED' | 'CHANNEL_MANAGER_APPOINTED' | 'CHANNEL_POST_REMOVED' | 'CHANNEL_REQUEST' | 'CHANNEL_REQUEST_APPROVED' | 'CHANNEL_REQUEST_DECLINED' | 'CONVERSATION' | 'EDIT' | 'FOLLOW' | 'FOLLOW_REQUEST' | 'JOINED_BY_LINK' | 'LIKE' | 'MENTION' | 'OWNERSHIP_TRANSFERRED' | 'POLL' | 'POST' | 'POST_REMOVED' | 'POST_RESTORED' | 'QUOTE' | 'RECORD' | 'REPLY' | 'REPOST' | 'THREAD';

export type NotificationsPositionQuery = { readonly page: { readonly pageInfo: { readonly position: string } } };
export const notificationsPositionQuery = (
  "{page:notifications(first:0){pageInfo{position}}}"
) as Operation<NotificationsPositionQuery, Record<string, never>>;

export type NewNotificationsSubscription = {
  readonly edge: {
    readonly cursor: string;
    readonly node: {
      readonly id: string;
      readonly kind: NotificationKind;
      readonly group: string | null;
      readonly createdAt: string;
      readonly isNewMember: boolean;
      readonly actor: Author & { readonly locked: boolean; readonly viewerRequested: boolean };
      readonly post: Post | null;
    };
  };
};
export const newNotificationsSubscription = (
  "subscription($after:String$since:Position){edge:notifications(after:$after since:$since groupThreads:true){cursor node{id kind group createdAt isNewMember actor{...Author locked viewerRequested}post{...Post}}}}" + authorFragment + postFragment + postContentFragment + mediaFragment
) as Operation<NewNotificationsSubscription, { readonly after?: string | null; readonly since?: string | null }>;

export type ReadNotificationsSubscription = { readonly readNotifications: { readonly upTo: string } };
export const readNotificationsSubscription = (
  "subscription{readNotifications{upTo}}"
) as Operation<ReadNotificationsSubscription, Record<string, never>>;

export type MarkNotificationsReadMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const markNotificationsReadMutation = (
  "mutation($upTo:String!){result:markNotificationsRead(upTo:$upTo){userErrors{...UserError}}}" + userErrorFragment
) as Operation<MarkNotificationsReadMutation, { readonly upTo: string }>;
