// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../../base/operation.ts';
import { listedChannelFragment, type ListedChannel } from '../operations.generated.ts';

export type FilterAction = 'BLUR' | 'HIDE' | 'WARN';

export type FilterContext = 'ACCOUNT' | 'HOME' | 'NOTIFICATIONS' | 'PUBLIC' | 'THREAD';

export type JoinedChannel = ListedChannel & {
  readonly viewerOptions: { readonly hideFromHome: boolean } | null;
  readonly viewerActivity: {
    readonly unreadCount: number;
    readonly latestPost: {
      readonly id: string;
      readonly createdAt: string;
      readonly text: string;
      readonly contentWarning: string | null;
      readonly sensitive: boolean;
      readonly viewerFilters: ReadonlyArray<{
        readonly title: string;
        readonly action: FilterAction;
        readonly contexts: ReadonlyArray<FilterContext>;
      }>;
      readonly media: ReadonlyArray<{ readonly description: string | null }>;
      readonly author: { readonly name: string };
    } | null;
  } | null;
};
export const joinedChannelFragment = "fragment JoinedChannel on Channel{...ListedChannel viewerOptions{hideFromHome}viewerActivity{unreadCount latestPost{id createdAt text contentWarning sensitive viewerFilters{title action contexts}media{description}author{name}}}}";

export type JoinedChannelsQuery = {
  readonly page: {
    readonly edges: ReadonlyArray<{ readonly node: JoinedChannel }>;
    readonly pageInfo: { readonly hasNextPage: boolean; readonly endCursor: string | null };
  };
  readonly listed: { readonly edges: ReadonlyArray<{ readonly node: { readonly id: string } }> };
};
export const joinedChannelsQuery = (
  "query($after:String){page:channels(list:JOINED first:100 after:$after){edges{node{...JoinedChannel}}pageInfo{hasNextPage endCursor}}listed:channels(first:1){edges{node{id}}}}" + joinedChannelFragment + listedChannelFragment
) as Operation<JoinedChannelsQuery, { readonly after?: string | null }>;

export type ChannelActivitySubscription = {
  readonly change: {
    readonly channel: JoinedChannel & {
      readonly viewerActivity: {
        readonly latestPost: {
          readonly threadActivity: { readonly threadId: string; readonly replyCount: number } | null;
        } | null;
      } | null;
    } | null;
  };
};
export const channelActivitySubscription = (
  "subscription{change:channelActivity{channel{...JoinedChannel viewerActivity{latestPost{threadActivity{threadId replyCount}}}}}}" + joinedChannelFragment + listedChannelFragment
) as Operation<ChannelActivitySubscription, Record<string, never>>;
