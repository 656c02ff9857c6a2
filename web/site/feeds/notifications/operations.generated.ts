// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { authorFragment, mediaFragment, pageInfoFragment, postContentFragment, postFragment, type Author, type PageInfo, type Post } from '../../model/fragments.generated.ts';
import { summarizedPostFragment, threadActivityFragment, type ThreadActivity } from '../../content/threads/activity.generated.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type FilterAction = 'BLUR' | 'HIDE' | 'WARN';

export type FilterContext = 'ACCOUNT' | 'HOME' | 'NOTIFICATIONS' | 'PUBLIC' | 'THREAD';

export type NotificationFilter = 'MENTIONS' | 'STRANGERS';

export type NotificationKind = 'CHANNEL_INVITATION' | 'CHANNEL_INVITATION_ACCEPTED' | 'CHANNEL_INVITATION_DECLINED' | 'CHANNEL_MANAGER_APPOINTED' | 'CHANNEL_POST_REMOVED' | 'CHANNEL_REQUEST' | 'CHANNEL_REQUEST_APPROVED' | 'CHANNEL_REQUEST_DECLINED' | 'CONVERSATION' | 'EDIT' | 'FOLLOW' | 'FOLLOW_ACCEPTED' | 'FOLLOW_REQUEST' | 'JOINED_BY_LINK' | 'LIKE' | 'MENTION' | 'OWNERSHIP_TRANSFERRED' | 'POLL' | 'POST' | 'POST_REMOVED' | 'POST_RESTORED' | 'QUOTE' | 'RECORD' | 'REPLY' | 'REPOST' | 'THREAD';

export type NotificationGroup = {
  readonly id: string;
  readonly isNew: boolean;
  readonly count: number;
  readonly actorCount: number;
  readonly isCountCapped: boolean;
  readonly actors: ReadonlyArray<Author>;
  readonly latest: {
    readonly id: string;
    readonly kind: NotificationKind;
    readonly createdAt: string;
    readonly emoji: string | null;
    readonly isNewMember: boolean;
    readonly post: Post | null;
    readonly reply: {
      readonly parent: {
        readonly text: string;
        readonly contentWarning: string | null;
        readonly sensitive: boolean;
        readonly viewerFilters: ReadonlyArray<{
          readonly title: string;
          readonly action: FilterAction;
          readonly contexts: ReadonlyArray<FilterContext>;
        }>;
        readonly media: ReadonlyArray<{ readonly description: string | null }>;
      } | null;
    } | null;
    readonly thread: ThreadActivity | null;
    readonly channel: { readonly id: string; readonly name: string } | null;
    readonly removal: {
      readonly postedAt: string;
      readonly reason: string | null;
      readonly post: { readonly text: string; readonly contentWarning: string | null } | null;
    } | null;
  };
};
export const notificationGroupFragment = "fragment NotificationGroup on NotificationGroup{id isNew(since:$since)count actorCount isCountCapped actors{...Author}latest{id kind createdAt emoji isNewMember post{...Post}reply:post{parent:inReplyTo{text contentWarning sensitive viewerFilters{title action contexts}media{description}}}thread{...ThreadActivity}channel{id name}removal{postedAt reason post{text contentWarning}}}}";

export type NotificationsQuery = {
  readonly page: {
    readonly edges: ReadonlyArray<{ readonly cursor: string; readonly node: NotificationGroup }>;
    readonly pageInfo: PageInfo;
  };
};
export const notificationsQuery = (
  "query($only:NotificationFilter$since:Position$first:Int$after:String$before:String$atLeast:Position){page:notificationGroups(only:$only first:$first after:$after before:$before atLeast:$atLeast){edges{cursor node{...NotificationGroup}}pageInfo{...PageInfo}}}" + notificationGroupFragment + pageInfoFragment + authorFragment + postFragment + threadActivityFragment + postContentFragment + summarizedPostFragment + mediaFragment
) as Operation<NotificationsQuery, {
  readonly only?: NotificationFilter | null;
  readonly since?: string | null;
  readonly first?: number | null;
  readonly after?: string | null;
  readonly before?: string | null;
  readonly atLeast?: string | null;
}>;

export type ReadMarkerQuery = { readonly since: string };
export const readMarkerQuery = (
  "{since:notificationsReadUpTo}"
) as Operation<ReadMarkerQuery, Record<string, never>>;

export type MarkNotificationsReadMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const markNotificationsReadMutation = (
  "mutation($upTo:String!){result:markNotificationsRead(upTo:$upTo){userErrors{...UserError}}}" + userErrorFragment
) as Operation<MarkNotificationsReadMutation, { readonly upTo: string }>;

export type MarkNotificationReadMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const markNotificationReadMutation = (
  "mutation($id:ID!){result:markNotificationRead(id:$id){userErrors{...UserError}}}" + userErrorFragment
) as Operation<MarkNotificationReadMutation, { readonly id: string }>;
