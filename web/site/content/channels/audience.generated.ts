// Generated from audience.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';

export type ChannelAccess = 'APPROVAL' | 'INVITATION' | 'OPEN';

export type ChannelsToPostInQuery = {
  readonly page: {
    readonly edges: ReadonlyArray<{
      readonly node: {
        readonly id: string;
        readonly name: string;
        readonly access: ChannelAccess;
        readonly viewerMayPost: boolean;
        readonly description: string;
        readonly memberCount: number | null;
      };
    }>;
  };
};
export const channelsToPostInQuery = (
  "{page:channels(list:JOINED first:100){edges{node{id name access viewerMayPost description memberCount}}}}"
) as Operation<ChannelsToPostInQuery, Record<string, never>>;

export type ChannelToPostInQuery = {
  readonly channel: { readonly name: string; readonly access: ChannelAccess; readonly viewerMayPost: boolean } | null;
};
export const channelToPostInQuery = (
  "query($id:ID!){channel(id:$id){name access viewerMayPost}}"
) as Operation<ChannelToPostInQuery, { readonly id: string }>;
