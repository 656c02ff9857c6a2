// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { authorFragment, mediaFragment, pageInfoFragment, postContentFragment, postFragment, type PageInfo, type Post, type User, userFragment } from '../../model/fragments.generated.ts';
import { edgeFragment, groupedEdgesFragment, type Edge, type GroupedEdges } from '../timelines/operations.generated.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type CreateListInput = {
  readonly commandId?: string | null;
  readonly replyPolicy?: ListReplyPolicy | null;
  readonly title: string;
};

export type DeleteListInput = { readonly commandId?: string | null; readonly id: string };

export type ListMemberInput = { readonly commandId?: string | null; readonly handle: string; readonly id: string };

export type ListReplyPolicy = 'FOLLOWED' | 'LIST' | 'NONE';

export type RenameListInput = { readonly commandId?: string | null; readonly id: string; readonly title: string };

export type SetListReplyPolicyInput = {
  readonly commandId?: string | null;
  readonly id: string;
  readonly replyPolicy: ListReplyPolicy;
};

export type List = { readonly id: string; readonly title: string; readonly memberCount: number };
export const listFragment = "fragment List on List{id title memberCount}";

export type ListsAndTagsQuery = { readonly lists: ReadonlyArray<List>; readonly followedTags: ReadonlyArray<string> };
export const listsAndTagsQuery = (
  "{lists{...List}followedTags}" + listFragment
) as Operation<ListsAndTagsQuery, Record<string, never>>;

export type ListQuery = { readonly list: List | null };
export const listQuery = (
  "query($id:ID!){list(id:$id){...List}}" + listFragment
) as Operation<ListQuery, { readonly id: string }>;

export type ListReplyPolicyQuery = { readonly list: { readonly replyPolicy: ListReplyPolicy } | null };
export const listReplyPolicyQuery = (
  "query($id:ID!){list(id:$id){replyPolicy}}"
) as Operation<ListReplyPolicyQuery, { readonly id: string }>;

export type ListsWithUserQuery = {
  readonly lists: ReadonlyArray<List>;
  readonly having: ReadonlyArray<{ readonly id: string }>;
};
export const listsWithUserQuery = (
  "query($handle:String!){lists{...List}having:lists(with:$handle){id}}" + listFragment
) as Operation<ListsWithUserQuery, { readonly handle: string }>;

export type ListMembersQuery = {
  readonly parent: {
    readonly page: {
      readonly edges: ReadonlyArray<{ readonly cursor: string; readonly node: User }>;
      readonly pageInfo: PageInfo;
    };
  } | null;
};
export const listMembersQuery = (
  "query($id:ID!$first:Int$after:String){parent:list(id:$id){page:members(first:$first after:$after){edges{cursor node{...User}}pageInfo{...PageInfo}}}}" + userFragment + pageInfoFragment + authorFragment
) as Operation<ListMembersQuery, { readonly id: string; readonly first?: number | null; readonly after?: string | null }>;

export type ListTimelineQuery = {
  readonly page: GroupedEdges & {
    readonly grouped: ReadonlyArray<{
      readonly startsGroup: boolean;
      readonly foldedIds: ReadonlyArray<string>;
      readonly node: Post;
    }>;
    readonly pageInfo: PageInfo;
  };
};
export const listTimelineQuery = (
  "query($id:ID!$first:Int$after:String$atLeast:Position){page:listTimeline(id:$id first:$first after:$after atLeast:$atLeast){...GroupedEdges grouped{startsGroup foldedIds node{...Post}}pageInfo{...PageInfo}}}" + groupedEdgesFragment + postFragment + pageInfoFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<ListTimelineQuery, {
  readonly id: string;
  readonly first?: number | null;
  readonly after?: string | null;
  readonly atLeast?: string | null;
}>;

export type ListPostsSubscription = { readonly edge: Edge };
export const listPostsSubscription = (
  "subscription($id:ID!$after:String$since:Position){edge:listTimeline(id:$id after:$after since:$since){...Edge}}" + edgeFragment + postFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<ListPostsSubscription, { readonly id: string; readonly after?: string | null; readonly since?: string | null }>;

export type CreateListMutation = {
  readonly result: {
    readonly list: { readonly id: string; readonly title: string } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const createListMutation = (
  "mutation($input:CreateListInput!){result:createList(input:$input){list{id title}userErrors{...UserError}}}" + userErrorFragment
) as Operation<CreateListMutation, { readonly input: CreateListInput }>;

export type RenameListMutation = {
  readonly result: {
    readonly list: { readonly id: string; readonly title: string } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const renameListMutation = (
  "mutation($input:RenameListInput!){result:renameList(input:$input){list{id title}userErrors{...UserError}}}" + userErrorFragment
) as Operation<RenameListMutation, { readonly input: RenameListInput }>;

export type SetListReplyPolicyMutation = {
  readonly result: {
    readonly list: { readonly id: string; readonly title: string } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const setListReplyPolicyMutation = (
  "mutation($input:SetListReplyPolicyInput!){result:setListReplyPolicy(input:$input){list{id title}userErrors{...UserError}}}" + userErrorFragment
) as Operation<SetListReplyPolicyMutation, { readonly input: SetListReplyPolicyInput }>;

export type DeleteListMutation = {
  readonly result: {
    readonly list: { readonly id: string; readonly title: string } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const deleteListMutation = (
  "mutation($input:DeleteListInput!){result:deleteList(input:$input){list{id title}userErrors{...UserError}}}" + userErrorFragment
) as Operation<DeleteListMutation, { readonly input: DeleteListInput }>;

export type AddToListMutation = {
  readonly result: {
    readonly list: { readonly id: string; readonly title: string } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const addToListMutation = (
  "mutation($input:ListMemberInput!){result:addToList(input:$input){list{id title}userErrors{...UserError}}}" + userErrorFragment
) as Operation<AddToListMutation, { readonly input: ListMemberInput }>;

export type RemoveFromListMutation = {
  readonly result: {
    readonly list: { readonly id: string; readonly title: string } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const removeFromListMutation = (
  "mutation($input:ListMemberInput!){result:removeFromList(input:$input){list{id title}userErrors{...UserError}}}" + userErrorFragment
) as Operation<RemoveFromListMutation, { readonly input: ListMemberInput }>;
