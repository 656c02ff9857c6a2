// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { authorFragment, listedUserFragment, mediaFragment, pageInfoFragment, postContentFragment, postFragment, type PageInfo, type Post, type UserPage, userFragment, userPageFragment } from '../../model/fragments.generated.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type ChannelAccess = 'APPROVAL' | 'INVITATION' | 'OPEN';

export type ChannelInput = { readonly commandId?: string | null; readonly id: string };

export type ChannelList = 'ALL' | 'INVITED' | 'JOINED';

export type ChannelNotifyDefault = 'NEW_MEMBERS' | 'OFF' | 'ON';

export type ChannelPosting = 'MANAGERS' | 'MEMBERS';

export type ChannelRole = 'BANNED' | 'INVITED' | 'MANAGER' | 'MEMBER' | 'NONE' | 'REQUESTED';

export type ChannelStatus = 'ACTIVE' | 'DELETED' | 'SUSPENDED';

export type CreateChannelInput = {
  readonly access: ChannelAccess;
  readonly commandId?: string | null;
  readonly description?: string | null;
  readonly externalId?: string | null;
  readonly name: string;
  readonly notifyDefault?: ChannelNotifyDefault | null;
  readonly picture?: string | null;
  readonly posting?: ChannelPosting | null;
};

export type PinChannelPostInput = { readonly commandId?: string | null; readonly id: string; readonly pinned?: boolean };

export type RemovePostInput = {
  readonly ban?: boolean | null;
  readonly commandId?: string | null;
  readonly id: string;
  readonly reason?: string | null;
};

export type SetChannelOptionsInput = {
  readonly commandId?: string | null;
  readonly hideFromHome?: boolean | null;
  readonly id: string;
  readonly notify?: boolean | null;
};

export type SetChannelRoleInput = {
  readonly commandId?: string | null;
  readonly id: string;
  readonly role: ChannelRole;
  readonly user: string;
};

export type TransferChannelInput = { readonly commandId?: string | null; readonly id: string; readonly user: string };

export type UpdateChannelInput = {
  readonly access?: ChannelAccess | null;
  readonly commandId?: string | null;
  readonly description?: string | null;
  readonly id: string;
  readonly name?: string | null;
  readonly notifyDefault?: ChannelNotifyDefault | null;
  readonly picture?: string | null;
  readonly posting?: ChannelPosting | null;
};

export type ListedChannel = {
  readonly id: string;
  readonly name: string;
  readonly description: string;
  readonly access: ChannelAccess;
  readonly status: ChannelStatus;
  readonly memberCount: number | null;
  readonly viewerRole: ChannelRole;
  readonly requestCount: number;
  readonly picture: { readonly previewUrl: string } | null;
};
export const listedChannelFragment = "fragment ListedChannel on Channel{id name description access status memberCount viewerRole requestCount picture{previewUrl}}";

export type Channel = ListedChannel & {
  readonly posting: ChannelPosting;
  readonly notifyDefault: ChannelNotifyDefault;
  readonly hasManager: boolean;
  readonly suspendedBy: string | null;
  readonly viewerMayPost: boolean;
  readonly viewerIsOwner: boolean;
  readonly owner: { readonly id: string } | null;
  readonly viewerInvitedBy: { readonly handle: string; readonly name: string } | null;
  readonly viewerOptions: { readonly notify: boolean; readonly hideFromHome: boolean } | null;
  readonly pinnedPosts: ReadonlyArray<Post>;
};
export const channelFragment = "fragment Channel on Channel{...ListedChannel posting notifyDefault hasManager suspendedBy viewerMayPost viewerIsOwner owner{id}viewerInvitedBy{handle name}viewerOptions{notify hideFromHome}pinnedPosts{...Post}}";

export type ChannelResult = {
  readonly channel: Channel | null;
  readonly position: string | null;
  readonly userErrors: ReadonlyArray<UserError>;
};
export const channelResultFragment = "fragment ChannelResult on ChannelPayload{channel{...Channel}position userErrors{...UserError}}";

export type ChannelQuery = { readonly channel: Channel | null };
export const channelQuery = (
  "query($id:ID!){channel(id:$id){...Channel}}" + channelFragment + listedChannelFragment + postFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<ChannelQuery, { readonly id: string }>;

export type ChannelsQuery = {
  readonly page: {
    readonly edges: ReadonlyArray<{ readonly node: ListedChannel }>;
    readonly pageInfo: PageInfo;
  };
};
export const channelsQuery = (
  "query($list:ChannelList!$first:Int$after:String){page:channels(list:$list first:$first after:$after){edges{node{...ListedChannel}}pageInfo{...PageInfo}}}" + listedChannelFragment + pageInfoFragment
) as Operation<ChannelsQuery, {
  readonly list: ChannelList;
  readonly first?: number | null;
  readonly after?: string | null;
}>;

export type MayCreateChannelsQuery = { readonly mayCreateChannels: boolean };
export const mayCreateChannelsQuery = (
  "{mayCreateChannels}"
) as Operation<MayCreateChannelsQuery, Record<string, never>>;

export type ChannelManagersQuery = {
  readonly channel: {
    readonly members: { readonly edges: ReadonlyArray<{ readonly node: { readonly id: string } }> };
  } | null;
};
export const channelManagersQuery = (
  "query($id:ID!){channel(id:$id){members(role:MANAGER first:100){edges{node{id}}}}}"
) as Operation<ChannelManagersQuery, { readonly id: string }>;

export type ChannelMembersQuery = { readonly parent: { readonly page: UserPage } | null };
export const channelMembersQuery = (
  "query($id:ID!$role:ChannelRole!$first:Int$after:String$atLeast:Position){parent:channel(id:$id atLeast:$atLeast){page:members(role:$role first:$first after:$after){...UserPage}}}" + userPageFragment + listedUserFragment + pageInfoFragment + userFragment + authorFragment
) as Operation<ChannelMembersQuery, {
  readonly id: string;
  readonly role: ChannelRole;
  readonly first?: number | null;
  readonly after?: string | null;
  readonly atLeast?: string | null;
}>;

export type CreateChannelMutation = { readonly result: ChannelResult };
export const createChannelMutation = (
  "mutation($input:CreateChannelInput!){result:createChannel(input:$input){...ChannelResult}}" + channelResultFragment + channelFragment + userErrorFragment + listedChannelFragment + postFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<CreateChannelMutation, { readonly input: CreateChannelInput }>;

export type UpdateChannelMutation = { readonly result: ChannelResult };
export const updateChannelMutation = (
  "mutation($input:UpdateChannelInput!){result:updateChannel(input:$input){...ChannelResult}}" + channelResultFragment + channelFragment + userErrorFragment + listedChannelFragment + postFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<UpdateChannelMutation, { readonly input: UpdateChannelInput }>;

export type DeleteChannelMutation = { readonly result: ChannelResult };
export const deleteChannelMutation = (
  "mutation($input:ChannelInput!){result:deleteChannel(input:$input){...ChannelResult}}" + channelResultFragment + channelFragment + userErrorFragment + listedChannelFragment + postFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<DeleteChannelMutation, { readonly input: ChannelInput }>;

export type JoinChannelMutation = { readonly result: ChannelResult };
export const joinChannelMutation = (
  "mutation($input:ChannelInput!){result:joinChannel(input:$input){...ChannelResult}}" + channelResultFragment + channelFragment + userErrorFragment + listedChannelFragment + postFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<JoinChannelMutation, { readonly input: ChannelInput }>;

export type LeaveChannelMutation = { readonly result: ChannelResult };
export const leaveChannelMutation = (
  "mutation($input:ChannelInput!){result:leaveChannel(input:$input){...ChannelResult}}" + channelResultFragment + channelFragment + userErrorFragment + listedChannelFragment + postFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<LeaveChannelMutation, { readonly input: ChannelInput }>;

export type SetChannelRoleMutation = { readonly result: ChannelResult };
export const setChannelRoleMutation = (
  "mutation($input:SetChannelRoleInput!){result:setChannelRole(input:$input){...ChannelResult}}" + channelResultFragment + channelFragment + userErrorFragment + listedChannelFragment + postFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<SetChannelRoleMutation, { readonly input: SetChannelRoleInput }>;

export type TransferChannelMutation = { readonly result: ChannelResult };
export const transferChannelMutation = (
  "mutation($input:TransferChannelInput!){result:transferChannel(input:$input){...ChannelResult}}" + channelResultFragment + channelFragment + userErrorFragment + listedChannelFragment + postFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<TransferChannelMutation, { readonly input: TransferChannelInput }>;

export type SetChannelOptionsMutation = { readonly result: ChannelResult };
export const setChannelOptionsMutation = (
  "mutation($input:SetChannelOptionsInput!){result:setChannelOptions(input:$input){...ChannelResult}}" + channelResultFragment + channelFragment + userErrorFragment + listedChannelFragment + postFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<SetChannelOptionsMutation, { readonly input: SetChannelOptionsInput }>;

export type PinChannelPostMutation = { readonly result: ChannelResult };
export const pinChannelPostMutation = (
  "mutation($input:PinChannelPostInput!){result:pinChannelPost(input:$input){...ChannelResult}}" + channelResultFragment + channelFragment + userErrorFragment + listedChannelFragment + postFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<PinChannelPostMutation, { readonly input: PinChannelPostInput }>;

export type RemovePostMutation = {
  readonly result: { readonly deletedId: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const removePostMutation = (
  "mutation($input:RemovePostInput!){result:removePost(input:$input){deletedId userErrors{...UserError}}}" + userErrorFragment
) as Operation<RemovePostMutation, { readonly input: RemovePostInput }>;
