// Generated from live.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { authorFragment, mediaFragment, postContentFragment, postFragment, type Author, type Post } from '../../model/fragments.generated.ts';

export type NotificationKind = 'CHANNEL_INVITATION' | 'CHANNEL_INVITATION_ACCEPTED' | 'CHANNEL_INVITATION_DECLINED' | 'CHANNEL_MANAGER_APPOINTED' | 'CHANNEL_POST_REMOVED' | 'CHANNEL_REQUEST' | 'CHANNEL_REQUEST_APPROVED' | 'CHANNEL_REQUEST_DECLINED' | 'CONVERSATION' | 'EDIT' | 'FOLLOW' | 'FOLLOW_ACCEPTED' | 'FOLLOW_REQUEST' | 'JOINED_BY_LINK' | 'LIKE' | 'MENTION' | 'OWNERSHIP_TRANSFERRED' | 'POLL' | 'POST' | 'POST_REMOVED' | 'POST_RESTORED' | 'QUOTE' | 'RECORD' | 'REPLY' | 'REPOST' | 'THREAD';

export type NotificationChangesSubscription = { readonly change: { readonly position: string; readonly unreadGroups: number } };
export const notificationChangesSubscription = (
  "subscription{change:notificationChanges{position unreadGroups}}"
) as Operation<NotificationChangesSubscription, Record<string, never>>;

export type NewNotificationsSubscription = {
  readonly edge: {
    readonly node: {
      readonly kind: NotificationKind;
      readonly actor: Author & { readonly locked: boolean; readonly viewerRequested: boolean };
      readonly post: Post | null;
    };
  };
};
export const newNotificationsSubscription = (
  "subscription{edge:notifications{node{kind actor{...Author locked viewerRequested}post{...Post}}}}" + authorFragment + postFragment + postContentFragment + mediaFragment
) as Operation<NewNotificationsSubscription, Record<string, never>>;
