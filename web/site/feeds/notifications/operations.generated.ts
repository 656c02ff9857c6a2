// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { authorFragment, mediaFragment, pageInfoFragment, postContentFragment, postFragment, type PageInfo, type Post, type User, userFragment } from '../../model/fragments.generated.ts';
import { summarizedPostFragment, threadActivityFragment, type ThreadActivity } from '../../content/threads/activity.generated.ts';

export type FilterAction = 'BLUR' | 'HIDE' | 'WARN';

export type FilterContext = 'ACCOUNT' | 'HOME' | 'NOTIFICATIONS' | 'PUBLIC' | 'THREAD';

export type NotificationFilter = 'MENTIONS' | 'STRANGERS';

export type NotificationKind = 'CHANNEL_INVITATION' | 'CHANNEL_INVITATION_ACCEPTED' | 'CHANNEL_INVITATION_DECLINED' | 'CHANNEL_MANAGER_APPOINTED' | 'CHANNEL_POST_REMOVED' | 'CHANNEL_REQUEST' | 'CHANNEL_REQUEST_APPROVED' | 'CHANNEL_REQUEST_DECLINED' | 'CONVERSATION' | 'EDIT' | 'FOLLOW' | 'FOLLOW_REQUEST' | 'JOINED_BY_LINK' | 'LIKE' | 'MENTION' | 'OWNERSHIP_TRANSFERRED' | 'POLL' | 'POST' | 'POST_REMOVED' | 'POST_RESTORED' | 'QUOTE' | 'RECORD' | 'REPLY' | 'REPOST' | 'THREAD';

export type NotificationsQuery = {
  readonly page: {
    readonly edges: ReadonlyArray<{
      readonly cursor: string;
      readonly node: {
        readonly id: string;
        readonly kind: NotificationKind;
        readonly group: string | null;
        readonly createdAt: string;
        readonly isNewMember: boolean;
        readonly isNew: boolean;
        readonly actor: User;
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
    }>;
    readonly pageInfo: PageInfo;
  };
};
export const notificationsQuery = (
  "query($only:NotificationFilter$exceptGroups:[String!]$since:Position$first:Int$after:String){page:notifications(only:$only exceptGroups:$exceptGroups groupThreads:true first:$first after:$after){edges{cursor node{id kind group createdAt isNewMember isNew(since:$since)actor{...User}post{...Post}reply:post{parent:inReplyTo{text contentWarning sensitive viewerFilters{title action contexts}media{description}}}thread{...ThreadActivity}channel{id name}removal{postedAt reason post{text contentWarning}}}}pageInfo{...PageInfo}}}" + userFragment + postFragment + threadActivityFragment + pageInfoFragment + authorFragment + postContentFragment + summarizedPostFragment + mediaFragment
) as Operation<NotificationsQuery, {
  readonly only?: NotificationFilter | null;
  readonly exceptGroups?: ReadonlyArray<string> | null;
  readonly since?: string | null;
  readonly first?: number | null;
  readonly after?: string | null;
}>;

export type ReadMarkerQuery = { readonly since: string };
export const readMarkerQuery = (
  "{since:notificationsReadUpTo}"
) as Operation<ReadMarkerQuery, Record<string, never>>;
