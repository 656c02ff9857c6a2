// Generated from suggestions.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../../base/operation.ts';

export type ChannelAccess = 'APPROVAL' | 'INVITATION' | 'OPEN';

export type ChannelRole = 'BANNED' | 'INVITED' | 'MANAGER' | 'MEMBER' | 'NONE' | 'REQUESTED';

export type ChannelStatus = 'ACTIVE' | 'DELETED' | 'SUSPENDED';

export type SuggestedChannelsQuery = {
  readonly joined: { readonly edges: ReadonlyArray<{ readonly cursor: string }> };
  readonly channels: {
    readonly edges: ReadonlyArray<{
      readonly node: {
        readonly id: string;
        readonly name: string;
        readonly description: string;
        readonly access: ChannelAccess;
        readonly status: ChannelStatus;
        readonly viewerRole: ChannelRole;
        readonly memberCount: number | null;
        readonly picture: { readonly previewUrl: string } | null;
      };
    }>;
  };
};
export const suggestedChannelsQuery = (
  "{joined:channels(list:JOINED first:1){edges{cursor}}channels(first:30){edges{node{id name description access status viewerRole memberCount picture{previewUrl}}}}}"
) as Operation<SuggestedChannelsQuery, Record<string, never>>;
