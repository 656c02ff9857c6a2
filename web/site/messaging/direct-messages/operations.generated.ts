// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { authorFragment, mediaFragment, pageInfoFragment, remoteOriginFragment, type Media, type PageInfo, type RemoteOrigin, type User, userFragment } from '../../model/fragments.generated.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type ConversationInput = { readonly id: string; readonly upTo?: string | null };

export type DeleteMessageInput = { readonly commandId?: string | null; readonly id: string };

export type FocusInput = { readonly x: number; readonly y: number };

export type GroupChangeKind = 'ADD' | 'LEAVE' | 'RENAME';

export type LikeMessageInput = { readonly commandId?: string | null; readonly id: string };

export type MediaInput = {
  readonly description?: string | null;
  readonly focus?: FocusInput | null;
  readonly id: string;
};

export type SendMessageInput = {
  readonly commandId?: string | null;
  readonly contentWarning?: string | null;
  readonly conversationId?: string | null;
  readonly media?: ReadonlyArray<MediaInput> | null;
  readonly newGroup?: boolean | null;
  readonly sensitive?: boolean | null;
  readonly shownMembers?: ReadonlyArray<string> | null;
  readonly text: string;
  readonly to?: ReadonlyArray<string> | null;
};

export type Message = {
  readonly id: string;
  readonly number: string;
  readonly createdAt: string;
  readonly text: string;
  readonly contentWarning: string | null;
  readonly sensitive: boolean;
  readonly likeCount: number;
  readonly viewerLikes: boolean;
  readonly sender: { readonly handle: string; readonly name: string };
  readonly change: GroupChange | null;
  readonly removal: { readonly member: { readonly name: string } | null } | null;
  readonly media: ReadonlyArray<Media>;
  readonly remote: RemoteOrigin | null;
  readonly undelivered: ReadonlyArray<{ readonly host: string; readonly retrying: boolean }>;
};
export const messageFragment = "fragment Message on Message{id number createdAt text contentWarning sensitive likeCount viewerLikes sender{handle name}change{...GroupChange}removal{member{name}}media{...Media}remote{...RemoteOrigin}undelivered{host retrying}}";

export type GroupChange = {
  readonly kind: GroupChangeKind;
  readonly name: string | null;
  readonly unavailableCount: number;
  readonly added: ReadonlyArray<{ readonly name: string }>;
};
export const groupChangeFragment = "fragment GroupChange on GroupChange{kind name unavailableCount added{name}}";

export type Conversation = {
  readonly id: string;
  readonly unread: number;
  readonly muted: boolean;
  readonly archived: boolean;
  readonly isRequest: boolean;
  readonly viewerMayWrite: boolean;
  readonly unavailableCount: number;
  readonly group: {
    readonly name: string | null;
    readonly nameMessageId: string | null;
    readonly namedBy: { readonly handle: string } | null;
    readonly viewerHasLeft: boolean;
    readonly viewerWasRemoved: boolean;
    readonly viewerAllowsRejoin: boolean;
  } | null;
  readonly viewerOwnsGroup: boolean;
  readonly others: ReadonlyArray<User>;
  readonly readMarks: ReadonlyArray<{
    readonly upTo: string;
    readonly user: { readonly handle: string; readonly name: string };
  }>;
};
export const conversationFragment = "fragment Conversation on Conversation{id unread muted archived isRequest viewerMayWrite unavailableCount group{name nameMessageId namedBy{handle}viewerHasLeft viewerWasRemoved viewerAllowsRejoin}viewerOwnsGroup others(first:7){...User}readMarks{upTo user{handle name}}}";

export type ListedConversation = {
  readonly id: string;
  readonly unread: number;
  readonly muted: boolean;
  readonly unavailableCount: number;
  readonly group: { readonly name: string | null } | null;
  readonly others: ReadonlyArray<User>;
  readonly lastMessage: {
    readonly createdAt: string;
    readonly text: string;
    readonly contentWarning: string | null;
    readonly sender: { readonly handle: string; readonly name: string };
    readonly media: ReadonlyArray<{ readonly width: number }>;
    readonly change: GroupChange | null;
    readonly removal: { readonly member: { readonly name: string } | null } | null;
  } | null;
};
export const listedConversationFragment = "fragment ListedConversation on Conversation{id unread muted unavailableCount group{name}others(first:7){...User}lastMessage{createdAt text contentWarning sender{handle name}media{width}change{...GroupChange}removal{member{name}}}}";

export type ConversationsQuery = {
  readonly page: {
    readonly edges: ReadonlyArray<{ readonly cursor: string; readonly node: ListedConversation }>;
    readonly pageInfo: PageInfo;
  };
};
export const conversationsQuery = (
  "query($requests:Boolean$archived:Boolean$first:Int$after:String){page:conversations(requests:$requests archived:$archived first:$first after:$after){edges{cursor node{...ListedConversation}}pageInfo{...PageInfo}}}" + listedConversationFragment + pageInfoFragment + userFragment + groupChangeFragment + authorFragment
) as Operation<ConversationsQuery, {
  readonly requests?: boolean | null;
  readonly archived?: boolean | null;
  readonly first?: number | null;
  readonly after?: string | null;
}>;

export type ConversationQuery = {
  readonly conversation: Conversation & {
    readonly deletedAccountMessages: ReadonlyArray<string>;
    readonly messages: {
      readonly edges: ReadonlyArray<{ readonly cursor: string; readonly node: Message }>;
      readonly pageInfo: PageInfo;
    };
  } | null;
};
export const conversationQuery = (
  "query($id:ID$with:[String!]$after:String){conversation(id:$id with:$with newGroup:true){...Conversation deletedAccountMessages messages(first:40 after:$after){edges{cursor node{...Message}}pageInfo{...PageInfo}}}}" + conversationFragment + messageFragment + pageInfoFragment + userFragment + groupChangeFragment + mediaFragment + remoteOriginFragment + authorFragment
) as Operation<ConversationQuery, {
  readonly id?: string | null;
  readonly with?: ReadonlyArray<string> | null;
  readonly after?: string | null;
}>;

export type MessageChangesSubscription = {
  readonly change: {
    readonly conversation: Conversation | null;
    readonly message: Message | null;
    readonly updated: Message | null;
    readonly deletedId: string | null;
  };
};
export const messageChangesSubscription = (
  "subscription{change:messageChanges{conversation{...Conversation}message{...Message}updated{...Message}deletedId}}" + conversationFragment + messageFragment + userFragment + groupChangeFragment + mediaFragment + remoteOriginFragment + authorFragment
) as Operation<MessageChangesSubscription, Record<string, never>>;

export type SendMessageMutation = {
  readonly result: { readonly message: Message | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const sendMessageMutation = (
  "mutation($input:SendMessageInput!){result:sendMessage(input:$input){message{...Message}userErrors{...UserError}}}" + messageFragment + userErrorFragment + groupChangeFragment + mediaFragment + remoteOriginFragment
) as Operation<SendMessageMutation, { readonly input: SendMessageInput }>;

export type LikeMessageMutation = {
  readonly result: { readonly message: Message | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const likeMessageMutation = (
  "mutation($input:LikeMessageInput!){result:likeMessage(input:$input){message{...Message}userErrors{...UserError}}}" + messageFragment + userErrorFragment + groupChangeFragment + mediaFragment + remoteOriginFragment
) as Operation<LikeMessageMutation, { readonly input: LikeMessageInput }>;

export type UnlikeMessageMutation = {
  readonly result: { readonly message: Message | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const unlikeMessageMutation = (
  "mutation($input:LikeMessageInput!){result:unlikeMessage(input:$input){message{...Message}userErrors{...UserError}}}" + messageFragment + userErrorFragment + groupChangeFragment + mediaFragment + remoteOriginFragment
) as Operation<UnlikeMessageMutation, { readonly input: LikeMessageInput }>;

export type DeleteMessageMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const deleteMessageMutation = (
  "mutation($input:DeleteMessageInput!){result:deleteMessage(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<DeleteMessageMutation, { readonly input: DeleteMessageInput }>;

export type MarkConversationReadMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const markConversationReadMutation = (
  "mutation($input:ConversationInput!){result:markConversationRead(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<MarkConversationReadMutation, { readonly input: ConversationInput }>;

export type ArchiveConversationMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const archiveConversationMutation = (
  "mutation($input:ConversationInput!){result:archiveConversation(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<ArchiveConversationMutation, { readonly input: ConversationInput }>;

export type MuteConversationMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const muteConversationMutation = (
  "mutation($id:ID!$muted:Boolean!){result:muteConversation(id:$id muted:$muted){userErrors{...UserError}}}" + userErrorFragment
) as Operation<MuteConversationMutation, { readonly id: string; readonly muted: boolean }>;

export type UnarchiveConversationMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const unarchiveConversationMutation = (
  "mutation($id:ID!){result:unarchiveConversation(id:$id){userErrors{...UserError}}}" + userErrorFragment
) as Operation<UnarchiveConversationMutation, { readonly id: string }>;

export type AcceptMessageRequestMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const acceptMessageRequestMutation = (
  "mutation($id:ID!){result:acceptMessageRequest(id:$id){userErrors{...UserError}}}" + userErrorFragment
) as Operation<AcceptMessageRequestMutation, { readonly id: string }>;

export type DeclineMessageRequestMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const declineMessageRequestMutation = (
  "mutation($id:ID!){result:declineMessageRequest(id:$id){userErrors{...UserError}}}" + userErrorFragment
) as Operation<DeclineMessageRequestMutation, { readonly id: string }>;
